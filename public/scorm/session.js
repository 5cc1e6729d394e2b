// The outer page of a SCORM 1.2 package. It keeps the platform's session, which can begin only once, while the page in its frame
// may reload. That page decides what to save: it calls `openPlatform` and `saveOnPlatform` on the frame, and hears the event `platform`.
'use strict';

const RETRY_MILLIS = 15_000;
const PROBE_MILLIS = 10_000;
const STATUS = 'cmi.core.lesson_status';

/** Returns the platform's interface in a window or above it, or `undefined`. */
function findApi(start) {
  for (let place = start; place; place = place.parent === place ? null : place.parent) {
    try {
      if (place.API) return place.API;
    } catch {
      // The window has another origin.
    }
  }
}

const api = findApi(window) ?? findApi(top.opener);
const frame = document.createElement('iframe');

const get = (element) => String(api.LMSGetValue(element) ?? '');
const tell = (detail) =>
  frame.contentWindow.dispatchEvent(new CustomEvent('platform', { detail: JSON.stringify(detail) }));

/** Calls the platform, and returns whether it has agreed. */
function call(name, ...values) {
  try {
    return String(api[name](...values)) === 'true';
  } catch (error) {
    console.warn(error);
    return false;
  }
}

/** Sets the values of a commit, and returns whether the platform has taken the required ones. */
function setValues({ required, optional }) {
  const answers = required.map((pair) => call('LMSSetValue', ...pair));
  optional.forEach((pair) => call('LMSSetValue', ...pair));
  return answers.every(Boolean);
}

/** Returns whether the platform's server answers. Without a network, Moodle claims that a commit has succeeded. */
async function isReachable() {
  if (!location.protocol.startsWith('http')) return true;
  const probe = fetch(location.href, { method: 'HEAD', cache: 'no-store', signal: AbortSignal.timeout(PROBE_MILLIS) });
  return probe.then(Boolean, () => false);
}

function begin() {
  call('LMSInitialize', '');
  // A session that ends without a status counts as completed, even Moodle's preview, and later visits would earn nothing.
  if (['', 'not attempted', 'browsed'].includes(get(STATUS))) call('LMSSetValue', STATUS, 'incomplete');
  call('LMSSetValue', 'cmi.core.exit', 'suspend');
  call('LMSCommit', '');
  addEventListener('pagehide', () => call('LMSFinish', ''));
  // The session has ended, and another student may have logged in since.
  addEventListener('pageshow', (event) => event.persisted && location.reload());
  setInterval(() => document.hidden || tell('retry'), RETRY_MILLIS);
  addEventListener('online', () => tell('retry'));
  document.addEventListener('visibilitychange', () => document.hidden || tell('retry'));
}

if (api) begin();
const studentId = api ? get('cmi.core.student_id') : '';

frame.openPlatform = () => {
  // Without the student's own storage, the page might hold the work of another.
  if (new URLSearchParams(frame.contentWindow.location.search).get('storage') !== studentId) return tell('absent');
  tell({
    opened: {
      homework: document.documentElement.dataset.homework,
      student_id: studentId,
      student_name: get('cmi.core.student_name'),
      credit: get('cmi.core.credit'),
      score: get('cmi.core.score.raw'),
      suspend_data: get('cmi.suspend_data'),
      interaction_count: get('cmi.interactions._count'),
      is_in_doubt: Boolean(api.raftariumIsInDoubt),
    },
  });
};

frame.saveOnPlatform = async (json) => {
  const commits = JSON.parse(json);
  // The platform's page shows unsaved values as if they were saved, for as long as it lives. So the mark is kept there.
  api.raftariumIsInDoubt = true;
  // A hidden tab gets no answers from Moodle. If it is closed, the end of the session saves the values.
  if (document.hidden) {
    setValues(commits.at(-1));
    return tell('postponed');
  }
  const answers = commits.map((commit) => [setValues(commit), call('LMSCommit', '')]);
  const isSaved = answers.at(-1).every(Boolean) && (await isReachable());
  api.raftariumIsInDoubt = !isSaved;
  tell(isSaved ? 'saved' : 'failed');
};

frame.title = document.title;
frame.allow = 'clipboard-write; fullscreen';
frame.src = studentId ? `raftarium.html?storage=${encodeURIComponent(studentId)}` : 'raftarium.html';
frame.addEventListener('load', () => frame.focus());
const mirroring = studentId ? window.mirrorStorage(studentId) : Promise.resolve();
mirroring.catch(console.warn).then(() => document.body.append(frame));
