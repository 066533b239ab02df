/// <reference path="pages.d.ts" />
'use strict';
/* global number, Proof, Served */
/* exported RegionDrawing */
// Lets the reader draw round a part of the slide, and says what the model answers without it, and with it alone.
class RegionDrawing {
  /** Pixels of the screen between two corners of an outline, and the most corners. */
  static #step = 5;
  static #maxCorners = 1500;

  #pad = Object.assign(document.createElement('div'), { className: 'pad' });
  #button = RegionDrawing.#find('draw');
  #answer = RegionDrawing.#find('drawn');

  /** @type {Shown | undefined} */
  #shown;

  /** @type {number[]} */
  #outline = [];

  /** Counts questions, so that a late answer to an earlier one is dropped. */
  #asked = 0;

  constructor() {
    RegionDrawing.#find('drawing').hidden = false;
    RegionDrawing.#find('qupath').hidden = true;
    this.#button.onclick = () => this.#arm(!this.#pad.isConnected);
    RegionDrawing.#find('visible').onclick = () => this.#takeVisible();
    RegionDrawing.#find('clear').onclick = () => this.#set([]);
    document.addEventListener('keydown', event => event.key === 'Escape' && this.#arm(false));
    this.#pad.onpointerdown = down => this.#follow(down);
  }

  /** Keeps the region while the slide stays, and scores it again for another model. @param {Shown} shown */
  show(shown) {
    const before = this.#shown;
    this.#shown = shown;
    this.#arm(false);
    if (before?.patient !== shown.patient || before.slide !== shown.slide) this.#set([]);
    else if (before.model !== shown.model) this.#set(this.#outline);
    else shown.view.outline(this.#outline);
  }

  /** @param {string} id */
  static #find(id) { return /** @type {HTMLElement} */ (document.getElementById(id)); }

  /** @param {boolean} isArmed */
  #arm(isArmed) {
    this.#button.ariaPressed = `${isArmed}`;
    if (!isArmed) return this.#pad.remove();
    this.#shown?.view.osd.element.append(this.#pad);
    this.#pad.scrollIntoView({ block: 'nearest' });
  }

  /** @param {PointerEvent} down */
  #follow(down) {
    const view = /** @type {Shown} */ (this.#shown).view, points = [...view.pointAt(down.clientX, down.clientY)];
    let last = down;
    this.#pad.setPointerCapture(down.pointerId);
    this.#pad.onpointermove = move => {
      const distance = Math.hypot(move.clientX - last.clientX, move.clientY - last.clientY);
      if (distance < RegionDrawing.#step || points.length >= 2 * RegionDrawing.#maxCorners) return;
      last = move;
      points.push(...view.pointAt(move.clientX, move.clientY));
      view.outline(points);
    };
    this.#pad.onlostpointercapture = () => {
      this.#pad.onpointermove = this.#pad.onlostpointercapture = null;
      if (points.length < 6) return;
      this.#arm(false);
      this.#set(points);
    };
  }

  #takeVisible() {
    if (!this.#shown) return;
    const { view } = this.#shown, { left, top, right, bottom } = view.osd.element.getBoundingClientRect();
    this.#set([[left, top], [right, top], [right, bottom], [left, bottom]].flatMap(([x, y]) => view.pointAt(x, y)));
  }

  /** @param {number[]} outline Empty for no region. */
  async #set(outline) {
    const { view, patient, slide, model, score, isProbability } = /** @type {Shown} */ (this.#shown), asked = ++this.#asked;
    /** @param {...(string | Node)} parts */
    const say = (...parts) => asked === this.#asked && this.#answer.replaceChildren(...parts);
    /** @param {boolean} hasControl @returns {Promise<RegionScores>} */
    const ask = hasControl => Served.ask('region', { patient, slide, model, outline, hasControl });
    this.#outline = outline;
    view.outline(outline);
    RegionDrawing.#find('clear').hidden = outline.length === 0;
    say(outline.length === 0 ? '' : 'Scoring …');
    if (outline.length === 0) return;
    try {
      const { tiles, without, alone } = await ask(false);
      const figures = RegionDrawing.#list([['Whole case', score], ['Without it', without?.[0]], ['It alone', alone[0]]]);
      say(figures, without ? `The region has ${tiles} tiles. Comparing it with as many random ones …` : 'The region contains all tiles.');
      if (!without || asked !== this.#asked) return;
      const { control } = await ask(true);
      say(figures, control ? Proof.describeRegion(score, without[0], control[0], isProbability) : '');
    } catch (error) {
      say(/** @type {Error} */ (error).message);
    }
  }

  /** @param {[string, number | undefined][]} results */
  static #list(results) {
    const list = document.createElement('dl');
    for (const [name, result] of results) {
      list.appendChild(document.createElement('div')).append(Object.assign(document.createElement('dt'), { textContent: name }),
        Object.assign(document.createElement('dd'), { textContent: result === undefined ? '–' : number(result) }));
    }
    return list;
  }
}
