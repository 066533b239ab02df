'use strict';
// Sends a form to a pilot, shows how far its work is, and opens the address with which the pilot answers.
class PilotForm {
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
      location.assign(await this.#ask(new FormData(this.#form)));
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
  async #ask(fields) {
    const { address = '', doing } = this.#form.dataset;
    const own = address.replace('{id}', crypto.randomUUID());
    for (const file of /** @type {File[]} */ (fields.getAll('files'))) {
      this.#say(`Copying ${file.name} …`, 'notice');
      await PilotForm.#send(`${own}/files/${encodeURIComponent(file.name)}`, { method: 'PUT', body: file });
    }

    const body = JSON.stringify(PilotForm.#read(fields));
    this.#say(`${doing} …`, 'notice');
    for (;;) {
      const response = await PilotForm.#send(own, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body });
      const answer = await response.json();
      if (response.status !== 202) return answer;
      if (answer.steps > 1) this.#say(`${doing}: ${answer.done} of ${answer.steps}`, 'notice');
    }
  }

  /**
   * Reads the fields whose names end in [] as lists, and leaves out other empty ones.
   * @param {FormData} fields
   */
  static #read(fields) {
    /** @type {Record<string, unknown>} */
    const values = {};
    fields.forEach((value, name) => {
      if (name.endsWith('[]')) values[name.slice(0, -2)] = fields.getAll(name);
      else if (typeof value === 'string' && value) values[name] = value;
    });
    return values;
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

document.querySelectorAll('form').forEach(form => new PilotForm(form));
