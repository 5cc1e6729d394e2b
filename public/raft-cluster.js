// <raft-cluster>: a live cluster in any article. It wraps the page that lies beside this file; see docs/links.md.
// A classic script, because a module from another origin would need CORS headers.
(() => {
  if (customElements.get('raft-cluster')) return;
  const page = new URL('./', document.currentScript.src);

  // The frame's colour is inherited and has a transition, so any change of the article's colours fires an event.
  const STYLE = `
    :host { display: block; container-type: inline-size; }
    :host([hidden]) { display: none; }
    iframe { display: block; width: 100%; height: 460px; min-height: 360px; border: 0; transition: color 1ms; }
    @container (max-width: 479px) { iframe { height: 640px; min-height: 560px; } }`;

  // Slide programs still read these numbers.
  const KEY_CODES = { Escape: 27, PageUp: 33, PageDown: 34 };

  // Returns whether an element's text is light. A canvas converts any other syntax than `rgb()`, but privacy settings can
  // scramble its pixels.
  function isOnDark(element) {
    const { color, colorScheme } = getComputedStyle(element);
    const canvas = document.createElement('canvas').getContext('2d');
    canvas.fillStyle = color;
    canvas.fillRect(0, 0, 1, 1);
    const [red, green, blue] = /^rgb/.test(color) ? color.match(/[\d.]+/g) : canvas.getImageData(0, 0, 1, 1).data;
    return /^(only )?dark( only)?$/.test(colorScheme) || 0.3 * red + 0.59 * green + 0.11 * blue > 140;
  }

  class RaftCluster extends HTMLElement {
    static observedAttributes = ['scenario', 'link', 'slowed', 'height', 'words', 'view', 'inside'];

    #frame;
    // The end of the frame's address: the words, the view, and the fragment.
    #fragment;
    #isReady = false;
    // The origin of the frame's first message. It differs from this script's if the site redirects to another domain.
    #origin;
    // The requests that wait for the page to load, and the promises of `run` by their numbers.
    #queue = [];
    #running = new Map();
    #nextId = 1;
    #visibility = new IntersectionObserver(
      (entries) => {
        if (entries.some((entry) => entry.isIntersecting)) this.#load();
      },
      { rootMargin: '200px' },
    );
    #text = new MutationObserver(() => this.#render());
    #onMessage = (event) => {
      if (event.source !== this.#frame?.contentWindow) return;
      // Inside a sandbox, the frame has no origin.
      const origin = event.origin === 'null' ? '*' : event.origin;
      this.#origin ??= origin;
      if (origin === this.#origin) this.#receive(event.data ?? {});
    };
    // A frame of another site can't see that the article is enlarged by a pinch.
    #sendZoom = () => {
      if (this.#isReady) this.#request({ raftarium: 'zoom', scale: visualViewport.scale });
    };

    constructor() {
      super();
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(STYLE);
      this.attachShadow({ mode: 'open' }).adoptedStyleSheets = [sheet];
    }

    connectedCallback() {
      addEventListener('message', this.#onMessage);
      visualViewport.addEventListener('resize', this.#sendZoom);
      this.#text.observe(this, { childList: true, characterData: true, subtree: true });
      // While the document is parsed, the element's text may still be incomplete.
      if (document.readyState === 'loading')
        document.addEventListener('DOMContentLoaded', () => this.#render(), { once: true });
      this.#render();
    }

    disconnectedCallback() {
      removeEventListener('message', this.#onMessage);
      visualViewport.removeEventListener('resize', this.#sendZoom);
      this.#text.disconnect();
      this.#removeFrame();
    }

    attributeChangedCallback() {
      this.#render();
    }

    // Runs statements, one on each line. Rejects with the reason if one is refused.
    run(statements) {
      return new Promise((resolve, reject) => {
        const id = this.#nextId++;
        this.#running.set(id, { resolve, reject });
        this.#request({ raftarium: 'run', id, text: String(statements) });
      });
    }

    play() {
      this.#request({ raftarium: 'play' });
    }

    pause() {
      this.#request({ raftarium: 'pause' });
    }

    #readFragment() {
      const [scenario, link, slowed] = ['scenario', 'link', 'slowed'].map((name) => this.getAttribute(name));
      const script = this.textContent.trim();
      const [factor] = slowed?.match(/\d+$/) ?? []; // `30` or `1/30`
      if (scenario !== null) return `#scenario=${encodeURIComponent(scenario)}`;
      if (link !== null) return `#${link.slice(link.indexOf('#') + 1).trim()}`;
      return script && `#script=${encodeURIComponent(script)}${factor ? `&slowed=${factor}` : ''}`;
    }

    // Shows an empty frame for what the element now names. A frame that only changed its address would add to the history.
    #render() {
      if (!this.isConnected || document.readyState === 'loading') return;
      const option = (name, value) => (this.getAttribute(name) === value ? `&${name}=${value}` : '');
      const server = this.getAttribute('inside');
      const inside = server ? `&inside=${encodeURIComponent(server)}` : '';
      const view = option('view', 'history') + option('view', 'chart');
      const fragment = option('words', 'paper') + view + inside + this.#readFragment();
      if (fragment !== this.#fragment) {
        if (this.#frame) this.#removeFrame();
        this.#fragment = fragment;
        this.#frame = Object.assign(document.createElement('iframe'), {
          title: this.title || 'A live Raft cluster',
          allow: 'clipboard-write',
        });
        this.#frame.addEventListener('transitionend', () => this.#sendTheme());
        this.shadowRoot.append(this.#frame);
        this.#visibility.observe(this);
        if (this.#queue.length > 0) this.#load();
      }
      const [height] = this.getAttribute('height')?.match(/^\d+(?=(px)?$)/) ?? [];
      this.#frame.style.height = height ? `${height}px` : '';
    }

    #load() {
      if (!this.#frame || this.#frame.src) return;
      this.#visibility.disconnect();
      this.#frame.src = `${page}?embed&theme=${this.#applyTheme()}${this.#fragment}`;
    }

    #removeFrame() {
      this.#visibility.disconnect();
      this.#frame?.remove();
      this.#running.forEach(({ reject }) => reject(new Error('The cluster was removed or replaced.')));
      this.#running.clear();
      this.#origin = undefined;
      [this.#frame, this.#fragment, this.#isReady, this.#queue] = [undefined, undefined, false, []];
    }

    #applyTheme() {
      return (this.#frame.style.colorScheme = isOnDark(this) ? 'dark' : 'light');
    }

    #sendTheme() {
      if (this.#isReady) this.#request({ raftarium: 'theme', text: this.#applyTheme() });
    }

    #request(message) {
      if (this.#isReady) return this.#frame.contentWindow.postMessage(message, this.#origin);
      this.#queue.push(message);
      this.#load();
    }

    // Gives the article a key that the cluster has no use for, and the focus for the next ones.
    #passKey(key) {
      const keyCode = KEY_CODES[key];
      if (!keyCode) return;
      this.#frame.blur();
      window.focus();
      const press = { key, code: key, keyCode, which: keyCode, bubbles: true, cancelable: true };
      const [isUnused] = ['keydown', 'keyup'].map((type) => this.dispatchEvent(new KeyboardEvent(type, press)));
      if (isUnused && key !== 'Escape') scrollBy(0, (key === 'PageDown' ? 0.875 : -0.875) * innerHeight);
    }

    #receive({ raftarium: type, detail }) {
      if (type === 'key') return this.#passKey(detail.key);
      if (type === 'done') {
        const { resolve, reject } = this.#running.get(detail.id) ?? {};
        this.#running.delete(detail.id);
        return detail.error === null ? resolve?.() : reject?.(new Error(detail.error));
      }
      if (type === 'ready') {
        this.#isReady = true;
        this.#sendTheme();
        this.#sendZoom();
        this.#queue.splice(0).forEach((message) => this.#request(message));
      }
      if (typeof type === 'string') this.dispatchEvent(new CustomEvent(type, { detail }));
    }
  }

  customElements.define('raft-cluster', RaftCluster);
})();
