'use strict';
// A reader names the tissue of tiles, one after the other. Answers are kept in this browser, and saved as a file.
const review = (() => {
  const $ = (id) => document.getElementById(id);
  let tiles, server, reader = '', answers = [], isWide = false;

  const keep = (key, value) => { try { localStorage.setItem(key, value); return true; } catch { return false; } };
  const kept = (key) => { try { return localStorage.getItem(key); } catch { return null; } };
  const place = () => `lamella-tiles-${tiles.reading}-${reader}`;
  const pictureOf = (tile, kind = '') => `tiles/${String(tile + 1).padStart(4, '0')}${kind}.jpg`;
  const nameOf = (answer) => tiles.categories[answer] ?? 'other';

  function open(data, served) {
    [tiles, server] = [data, served];
    $('study').textContent = tiles.title;
    $('count').textContent = tiles.marks.length;
    $('reader').value = server?.reader ?? kept('lamella-reader') ?? '';
    if (server) {
      $('reader').readOnly = $('save').hidden = $('save-all').hidden = true;
      $('keeping').textContent = 'Each answer is saved at once. You can stop at any time, and continue later.';
      if (server.answers.length > 0) $('start').querySelector('button').textContent = 'Continue';
      $('last').textContent = server.next;
    }
    // The digit 0 stands for any other tissue, whatever the number of categories.
    [...tiles.categories, 'other, or cannot tell'].forEach((name, i, all) => {
      const button = document.createElement('button'), key = document.createElement('kbd');
      key.textContent = i + 1 < all.length ? i + 1 : 0;
      button.type = 'button';
      button.append(key, name);
      button.addEventListener('click', () => answer(i));
      $('categories').append(button);
    });
  }

  function begin() {
    reader = $('reader').value.trim();
    if (!reader) return;
    if (!server) keep('lamella-reader', reader);
    answers = server?.answers ?? JSON.parse(kept(place()) ?? '[]');
    $('start').hidden = true;
    show(answers.length > 0 ? `Welcome back: you have named ${answers.length} tiles.` : '');
  }

  function show(note) {
    const [at, all] = [answers.length, tiles.marks.length], isOver = at === all;
    [$('tile').hidden, $('end').hidden] = [isOver, !isOver];
    $('note').textContent = note;
    if (isOver) {
      $('end').querySelector('h2').focus();
      return;
    }
    $('number').textContent = `Tile ${at + 1}`;
    $('of').textContent = `of ${all}`;
    [$('bar').max, $('bar').value, $('undo').disabled, $('save').disabled] = [all, at, at === 0, at === 0];
    const [left, top, side] = tiles.marks[at].map((part) => `${100 * part}%`);
    Object.assign($('mark').style, { left, top, width: side, height: side });
    paint();
    for (const kind of ['', '-around']) new Image().src = pictureOf(Math.min(at + 1, all - 1), kind);
  }

  function paint() {
    const at = answers.length;
    // The large picture shows the tile or its surroundings, and the small one the other.
    const [tile, around] = isWide ? [$('surroundings'), $('picture')] : [$('picture'), $('surroundings')];
    [tile.src, tile.alt] = [pictureOf(at), `Tile ${at + 1}`];
    [around.src, around.alt] = [pictureOf(at, '-around'), `Surroundings of tile ${at + 1}`];
    around.after($('mark'));
    $('other').textContent = isWide ? 'Tile' : 'Surroundings';
  }

  function swap() {
    isWide = !isWide;
    paint();
  }

  function answer(category) {
    if (answers.length === tiles.marks.length) return;
    answers.push(category);
    remember(`Tile ${answers.length}: ${nameOf(category)}.`);
  }

  function undo() {
    if (answers.length === 0) return;
    const last = answers.pop();
    remember(`You had named it ${nameOf(last)}.`);
  }

  function remember(note) {
    if (server) {
      show(note);
      const say = text => { if ($('note').textContent === note) $('note').textContent = `${note} ${text}`; };
      server.save(tiles.marks.map((_, i) => answers[i] ?? null)).then(() => say('Saved.'), error => say(`Not saved: ${error.message}`));
      return;
    }
    show(keep(place(), JSON.stringify(answers)) ? note : `${note} This browser does not keep answers: save them before you close the page.`);
  }

  function save() {
    const all = tiles.marks.map((_, i) => answers[i] ?? null);
    const link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([JSON.stringify({ reading: tiles.reading, reader, answers: all })], { type: 'application/json' }));
    link.download = `tiles-${reader.replace(/[^\p{L}\p{N}]+/gu, '-')}.json`;
    link.click();
    URL.revokeObjectURL(link.href);
    $('note').textContent = `Saved ${answers.length} answers as ${link.download}.`;
  }

  $('start').addEventListener('submit', (event) => { event.preventDefault(); begin(); });
  $('around').addEventListener('click', swap);
  for (const id of ['undo', 'undo-last']) $(id).addEventListener('click', undo);
  for (const id of ['save', 'save-all']) $(id).addEventListener('click', save);
  document.addEventListener('keydown', (event) => {
    if (!$('start').hidden || event.ctrlKey || event.metaKey || event.altKey || event.repeat) return;
    const digit = '0123456789'.indexOf(event.key), key = event.key.toLowerCase();
    if (digit >= 0 && digit <= tiles.categories.length) answer(digit === 0 ? tiles.categories.length : digit - 1);
    else if (key === 'z' || key === 'backspace') undo();
    else if (key === 's' && !$('tile').hidden) swap();
    else return;
    event.preventDefault();
  });
  return { open };
})();
