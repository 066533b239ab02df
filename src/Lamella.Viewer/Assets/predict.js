'use strict';
// Sends a form of new patients to a pilot, shows how far the prediction is, and opens its results.
class PredictionForm {
  #form;

  /** @param {HTMLFormElement} form */
  constructor(form) {
    this.#form = form;
    form.addEventListener('submit', event => {
      event.preventDefault();
      this.#submit();
    });
  }

  async #submit() {
    const button = /** @type {HTMLButtonElement} */ (this.#form.querySelector('button'));
    button.disabled = true;
    try {
      location.assign(await this.#predict(new FormData(this.#form)));
      this.#say('', '');
    } catch (error) {
      this.#say(/** @type {Error} */ (error).message, 'notice bad');
    }
    button.disabled = false;
  }

  /**
   * @param {FormData} fields
   * @returns {Promise<string>} The address of the results.
   */
  async #predict(fields) {
    const address = `predictions/${crypto.randomUUID()}`;
    for (const file of /** @type {File[]} */ (fields.getAll('files'))) {
      this.#say(`Copying ${file.name} …`, 'notice');
      await PredictionForm.#send(`${address}/files/${encodeURIComponent(file.name)}`, { method: 'PUT', body: file });
    }

    const question = {
      patient: fields.get('patient'),
      values: fields.getAll('value'),
      slides: fields.get('slides'),
      table: fields.get('table'),
      mpp: Number(fields.get('mpp')) || null,
      acceptsUnlike: fields.has('unlike'),
    };
    const request = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(question) };
    for (;;) {
      const response = await PredictionForm.#send(address, request);
      const answer = await response.json();
      if (response.status !== 202) return answer;
      this.#say(answer.steps > 1 ? `Reading slides: ${answer.done} of ${answer.steps}` : 'Predicting …', 'notice');
    }
  }

  /**
   * @param {string} address
   * @param {RequestInit} request
   */
  static async #send(address, request) {
    const response = await fetch(address, request).catch(() => { throw new Error('The pilot does not answer. Repeat its command.'); });
    if (response.ok) return response;
    const { fault, remedy } = await response.json();
    throw new Error(`${fault} ${remedy}`);
  }

  /**
   * @param {string} textContent
   * @param {string} className
   */
  #say(textContent, className) {
    Object.assign(/** @type {Element} */ (this.#form.querySelector('[role=status]')), { textContent, className });
  }
}

document.querySelectorAll('form').forEach(form => new PredictionForm(form));
