// Checks the constructor's options, and fills in the defaults.

import { RaftError } from './error.js';
import { toKey } from './json.js';
import type { RaftOptions } from './types.js';

/** The longest delay that `setTimeout` takes, in milliseconds. */
const MAX_TIME = 2 ** 31 - 1;

const OPTIONS: (keyof RaftOptions)[] = [
  'persistAgent',
  'cluster',
  'join',
  'stateMachine',
  'heartbeat',
  'minimumElectionTime',
  'maximumElectionTime',
  'snapshotEvery',
  'maxCommandBytes',
];

export type Settings = ReturnType<typeof toSettings>;

export function toSettings(options: RaftOptions) {
  check(typeof options === 'object' && options !== null, 'the options must be an object');
  const { persistAgent, stateMachine, cluster = [] } = options;
  const [givenMin, givenMax] = [options.minimumElectionTime, options.maximumElectionTime].map(toNumber);
  const minTimeout = givenMin ?? Math.min(300, (givenMax ?? 600) / 2);
  const maxTimeout = givenMax ?? 2 * minTimeout;
  const heartbeat = toNumber(options.heartbeat) ?? Math.min(100, minTimeout / 3);
  // Without `append`, each write repeats all commands since the snapshot.
  const snapshotEvery = options.snapshotEvery ?? (persistAgent?.append ? 10_000 : 64);
  checkTime('minimumElectionTime', minTimeout);
  checkTime('maximumElectionTime', maxTimeout);
  checkTime('heartbeat', heartbeat);
  check(minTimeout <= maxTimeout, 'minimumElectionTime must not exceed maximumElectionTime');
  check(heartbeat < maxTimeout, 'heartbeat must be shorter than maximumElectionTime');
  check(typeof snapshotEvery === 'number' && snapshotEvery >= 1, 'snapshotEvery must be a number from 1');
  check(Array.isArray(cluster), 'cluster must be an array of ids');
  if (stateMachine) checkFunctions('stateMachine', stateMachine, ['apply', 'snapshot', 'restore']);
  const founders: string[] = cluster.map(toKey);
  const maxCommandBytes = toNumber(options.maxCommandBytes) ?? Infinity;
  check(maxCommandBytes >= 1, 'maxCommandBytes must be a number from 1');
  const unknown = Object.keys(options).filter((name) => !(OPTIONS as string[]).includes(name));
  const warnings = unknown.map(
    (name) => `the option "${name}" is unknown and ignored; there are ${OPTIONS.join(', ')}`,
  );
  const limits = { heartbeat, minTimeout, maxTimeout, snapshotEvery, maxCommandBytes };
  return { persistAgent, stateMachine, founders, joins: Boolean(options.join), warnings, ...limits };
}

export function checkFunctions<T>(name: string, value: T, functions: (keyof T & string)[]): void {
  for (const key of functions) check(typeof value?.[key] === 'function', `${name}.${key} must be a function`);
}

/** Converts digits, as they come from the environment or the command line. */
function toNumber(time: number | undefined): number | undefined {
  return typeof time === 'string' ? Number(time) : time;
}

function checkTime(name: string, time: unknown): void {
  const isValid = typeof time === 'number' && time >= 0.001 && time <= MAX_TIME;
  check(isValid, `${name} must be a number of milliseconds above 0 and below 2³¹`);
}

function check(holds: boolean, message: string): void {
  if (!holds) throw new RaftError('invalid', message);
}
