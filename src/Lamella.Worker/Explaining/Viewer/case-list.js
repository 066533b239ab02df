'use strict';
// The worklist: filter, order and the keys that lead through it. Each row is a link to its case.
class CaseList {
  current = -1;
  #rows; #shown = []; #drawn = [];

  // Rows that are on the page at first; a long list gets more when the reader scrolls or steps beyond them.
  static #batch = 300;

  // main is the name of the model whose results can be wrong; describe gives the cells of a case, and markOf the word beside its result;
  // rank gives, for each order, the number that it sorts by.
  constructor(cases, linkTo, main, describe, markOf, rank) {
    this.main = main;
    const byId = id => document.getElementById(id);
    [this.body, this.count, this.filter, this.sort] = ['cases', 'count', 'filter', 'sort'].map(byId);
    this.#rows = cases.map((c, i) => {
      let row;
      return {
        i, name: c.name, text: [c.name, c.outcome, markOf(c)].join(' ').toLowerCase(), rank: rank(c),
        get row() { return row ??= element('tr', {}, element('td', {}, element('a', { href: linkTo(i), textContent: c.name, tabIndex: -1 })), ...describe(c)); },
        get link() { return this.row.querySelector('a'); },
      };
    });
    this.sort.onchange = this.filter.oninput = () => this.#arrange();
    // The case is marked at once, so that the next key counts from it although it is still being read.
    this.body.onclick = e => {
      const row = this.#drawn.find(r => r.row === e.target.closest('tr'));
      if (e.target !== row.link) row.link.click();
      else if (!e.ctrlKey && !e.metaKey && !e.shiftKey) this.#choose(row);
    };
    this.filter.onkeydown = e => {
      if (e.key !== 'Enter' || this.#shown.length !== 1) return;
      // The focus moves to the link, which must not get this key too.
      e.preventDefault();
      this.#shown[0].link.click();
    };
    byId('list').addEventListener('keydown', e => {
      const step = { ArrowDown: 1, ArrowUp: -1 }[e.key];
      if (!step || e.target === this.sort) return;
      e.preventDefault();
      this.step(step)?.focus();
    });
    byId('rows').onscroll = ({ target: { scrollTop, clientHeight, scrollHeight } }) => {
      if (scrollTop + 2 * clientHeight > scrollHeight) this.#draw(this.#drawn.length + 1);
    };
    this.#arrange();
  }

  // Gets the link to a neighbour of the current case in the order of the list; undefined at its ends.
  neighbour(step) { return this.#shown[this.#place + step]?.link; }

  step(step) {
    const link = this.neighbour(step);
    link?.click();
    return link;
  }

  mark(i) {
    this.current = i;
    this.#draw(this.#place + 2);
    const at = this.#shown[this.#place] ?? this.#shown[0];
    for (const row of this.#drawn) Object.assign(row.link, { ariaCurrent: row.i === i ? 'true' : null, tabIndex: row === at ? 0 : -1 });
    at?.row.scrollIntoView({ block: 'nearest' });
    for (const [id, step] of [['previous', -1], ['next', 1]]) {
      const arrow = document.getElementById(id), link = this.neighbour(step);
      if (link) arrow.href = link.hash;
      else arrow.removeAttribute('href');
    }
  }

  // Opening the only match ends the search, so that the case has neighbours again.
  #choose(row) {
    this.mark(row.i);
    if (this.#shown.length > 1) return;
    this.filter.value = '';
    this.#arrange();
    row.link.focus();
  }

  #draw(count) {
    if (this.#drawn.length >= count) return;
    const added = this.#shown.slice(this.#drawn.length, count + CaseList.#batch);
    for (const r of added) this.body.append(r.row);
    this.#drawn = this.#drawn.concat(added);
  }

  get #place() { return this.#shown.findIndex(r => r.i === this.current); }

  #arrange() {
    const by = this.sort.value, words = this.filter.value.toLowerCase().split(/\s+/);
    const names = new Intl.Collator(undefined, { numeric: true });
    this.#shown = this.#rows.filter(r => words.every(w => r.text.includes(w)))
      .sort((a, b) => (by === 'name' ? 0 : b.rank[by] - a.rank[by]) || names.compare(a.name, b.name));
    this.body.replaceChildren();
    this.#drawn = [];
    this.count.textContent = this.#shown.length === this.#rows.length ? `${this.#rows.length} ${this.#rows.length === 1 ? 'case' : 'cases'}`
      : this.#shown.length === 0 ? `not among the ${this.#rows.length} cases of this page`
      : `${this.#shown.length} of ${this.#rows.length} cases${words.includes('wrong') ? `, wrong by ${this.main}` : ''}`;
    this.mark(this.current);
  }
}
