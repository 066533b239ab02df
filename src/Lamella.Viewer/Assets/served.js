'use strict';
/* exported Served */
// Asks the viewer's server, and tells the reader while it prepares or when it refuses.
class Served {
  static #status = Served.#addStatus();

  /**
   * @param {string} address
   * @param {object} [question] Sent as JSON.
   * @returns {Promise<any>} The answer. While the server prepares it, the page shows how far that is.
   */
  static async ask(address, question) {
    const request = question && { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(question) };
    for (;;) {
      const response = await fetch(address, request).catch(() => { throw new Error('The viewer does not answer. Try again in a moment.'); });
      const answer = await response.json();
      if (!response.ok) throw new Error(`${answer.fault} ${answer.remedy}`, { cause: response });
      if (response.status !== 202) return answer;
      if (answer.isFetching) Served.say('Fetching the slide from the archive …');
      else Served.say(`Preparing, once for this study${answer.steps > 1 ? `: ${Math.floor(100 * answer.done / answer.steps)} %` : ' …'}`);
    }
  }

  /** @param {string} text Shown above the page; empty for nothing. */
  static say(text) {
    Served.#status.textContent = text;
    Served.#status.hidden = !text;
  }

  /**
   * Shows the page when its data have arrived.
   * @param {string} address
   * @param {(data: any) => void} open
   */
  static async start(address, open) {
    document.body.classList.add('waiting');
    try {
      const data = await Served.ask(address);
      document.body.classList.remove('waiting');
      Served.say('');
      open(data);
    } catch (error) {
      Served.say(/** @type {Error} */ (error).message);
    }
  }

  static #addStatus() {
    const status = Object.assign(document.createElement('p'), { id: 'status', className: 'notice', role: 'status', hidden: true });
    const header = document.querySelector('header');
    const home = document.querySelector('link[rel=index]');
    if (home instanceof HTMLLinkElement)
      header?.append(Object.assign(document.createElement('a'), { id: 'console', href: home.href, textContent: home.title }));
    header?.append(status);
    return status;
  }
}
