'use strict';
/* global Served */
/* exported AnswerSaver */
// Saves a reader's answers. One request runs at a time, and each sends the newest state, so a fast reader builds no queue.
class AnswerSaver {
  static #retryMilliseconds = 3000;
  #reading;
  #reader;

  /** @type {(number | null)[] | null} The newest state, until the server has it. */
  #unsaved = null;

  /** @type {Promise<void> | null} */
  #sending = null;

  /** How many answers the server can have from this page. With another number, a second page has saved answers. */
  #saved;

  /**
   * @param {string} reading
   * @param {string} reader
   * @param {number} saved The number of answers that the server has.
   */
  constructor(reading, reader, saved) {
    this.#reading = reading;
    this.#reader = reader;
    this.#saved = new Set([saved]);
    addEventListener('beforeunload', event => {
      if (this.#unsaved) event.preventDefault();
    });
    // A failure is on the page already.
    setInterval(() => this.flush().catch(() => null), AnswerSaver.#retryMilliseconds);
  }

  /** @param {(number | null)[]} answers */
  save(answers) {
    this.#unsaved = answers;
    return this.flush();
  }

  /** Resolves when the server has all answers. */
  flush() {
    this.#sending ??= this.#send().finally(() => { this.#sending = null; });
    return this.#sending;
  }

  async #send() {
    while (this.#unsaved) {
      const answers = this.#unsaved;
      const count = answers.filter(answer => answer !== null).length;
      try {
        await Served.ask(`answers?saved=${[...this.#saved].join(',')}`, { reading: this.#reading, reader: this.#reader, answers });
      } catch (error) {
        const { message, cause } = /** @type {Error} */ (error);
        // Unless the server refused them, it may have saved them, and only its reply was lost.
        if (!(cause instanceof Response)) this.#saved.add(count);
        Served.say(`Your last answers are not saved. ${message}`);
        throw error;
      }
      Served.say('');
      this.#saved = new Set([count]);
      if (this.#unsaved === answers) this.#unsaved = null;
    }
  }
}
