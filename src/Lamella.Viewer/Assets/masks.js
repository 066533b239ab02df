'use strict';
/* global Served */

// Sends the corrections of one slide, and shows it again in its place.
class MaskCard {
  static #pollMilliseconds = 500;

  #card;

  /** @param {HTMLElement} card */
  constructor(card) {
    this.#card = card;
    card.addEventListener('click', event => this.#press(/** @type {Element} */ (event.target).closest('button')));
    card.addEventListener('change', event => this.#upload(/** @type {HTMLInputElement} */ (event.target)));
  }

  /** @param {HTMLButtonElement | null} button */
  #press(button) {
    if (button?.classList.contains('picture')) {
      button.ariaPressed = String(button.ariaPressed !== 'true');
      this.#card.scrollIntoView({ block: 'nearest' });
    } else if (button?.value === 'UploadOutlines') {
      this.#card.querySelector('input')?.click();
    } else if (button) {
      this.#correct(button.value);
    }
  }

  /** @param {HTMLInputElement} input */
  #upload(input) {
    const file = input.files?.[0];
    // The same file can then be chosen again after it was corrected.
    input.value = '';
    if (!file) return;

    const maxBytes = Number(document.querySelector('main')?.dataset.maxBytes);
    if (file.size > maxBytes) {
      this.#say(`The file has more than ${maxBytes / 1e6} MB. Export only the annotations, without detected cells.`, 'bad');
      return;
    }

    // Nothing inside a file of outlines says on which slide they were drawn.
    const slide = this.#card.querySelector('h2')?.textContent ?? '';
    const stem = slide.replace(/^.*\/|\.[^.]*$/g, '');
    if (file.name.startsWith(`${stem}.`) || confirm(`Were the outlines in ${file.name} drawn on ${slide}?`)) this.#correct('UploadOutlines', file);
  }

  /**
   * @param {string} kind
   * @param {File} [file]
   */
  async #correct(kind, file) {
    MaskCard.#setBusy(true);
    this.#say('Saving …', '');
    try {
      const outlines = file && await MaskCard.#readBase64(file);
      const isExtracting = await Served.ask('corrections', { slide: this.#card.id, kind, outlines });
      try {
        if (isExtracting) await this.#waitForExtraction();
      } finally {
        await this.#refresh();
      }
      this.#say('Saved.', 'good');
    } catch (error) {
      this.#say(/** @type {Error} */ (error).message, 'bad');
    }
    MaskCard.#setBusy(false);
  }

  async #waitForExtraction() {
    this.#say('Extracting this slide again. That continues if you close the page.', '');
    while (await Served.ask('extraction')) await new Promise(resolve => { setTimeout(resolve, MaskCard.#pollMilliseconds); });
  }

  async #refresh() {
    const response = await fetch(`?search=${this.#card.id}`);
    const page = new DOMParser().parseFromString(await response.text(), 'text/html');
    for (const id of [this.#card.id, 'counts']) {
      const shown = document.getElementById(id);
      const current = page.getElementById(id);
      if (!shown || !current) throw new Error('The correction is saved. Reload the page to see it.');
      shown.className = current.className;
      shown.replaceChildren(...current.childNodes);
    }
  }

  /**
   * @param {string} text
   * @param {string} tone
   */
  #say(text, tone) {
    const outcome = /** @type {HTMLElement} */ (this.#card.querySelector('.outcome'));
    outcome.className = `outcome notice ${tone}`;
    outcome.textContent = text;
    outcome.focus({ preventScroll: true });
  }

  /** @param {boolean} isBusy A store takes one correction at a time. */
  static #setBusy(isBusy) {
    for (const controls of document.querySelectorAll('fieldset')) controls.disabled = isBusy;
  }

  /**
   * @param {File} file
   * @returns {Promise<string>}
   */
  static #readBase64(file) {
    return new Promise((resolve, reject) => {
      const reader = new FileReader();
      reader.onload = () => resolve(String(reader.result).split(',')[1] ?? '');
      reader.onerror = () => reject(new Error('The file is unreadable. Choose it again.'));
      reader.readAsDataURL(file);
    });
  }
}

document.querySelectorAll('article').forEach(card => new MaskCard(card));
