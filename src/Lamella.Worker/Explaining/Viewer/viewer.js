'use strict';
// The page of a case book. cases.js calls book.open; case-N.js, loaded when its case is needed, calls book.load.
// The address says what is shown: #CASE, #CASE/SLIDE or #CASE/SLIDE/TILE.
const book = (() => {
  const $ = id => document.getElementById(id), maxCases = 16;
  const state = { case: -1, slide: 0, tile: null, model: 0, opacity: 0.85 };
  Object.assign(state, { isCompared: false, hasMap: true, hasTruth: true, hasAttention: false });
  const cases = new Map(), waiting = new Map();
  let index, list, data, server, views = [], isFollowing = false;

  const linkTo = (i, ...place) => `#${[encodeURIComponent(index.cases[i].name), ...place].join('/')}`;
  const chosenTile = () => data.top.flat().find(t => t.slide === state.slide && t.tile === state.tile);
  const answerOf = score => index.classes[+(score >= 0.5)];
  const isUndecided = score => index.classes !== null && number(score) === '0.50';
  const isWrong = (c, score) => index.classes !== null && c.outcome !== '' && !isUndecided(score) && answerOf(score) !== c.outcome;

  function open(opened, served) {
    [index, server] = [opened, served];
    document.title = $('title').textContent = index.title;
    $('caution').textContent = index.caution;
    $('clinical').hidden = index.clinical.length === 0;
    $('clinical').textContent = `The result also rests on what no heatmap shows: ${index.clinical.join(', ')}.`;
    $('for').textContent = `for: ${index.output}`;
    $('model').append(...index.models.map((m, i) => element('option', { value: i, textContent: `${i + 1}  ${m.name}` })));
    $('model').hidden = $('compare').hidden = index.models.length < 2;
    // Many models are there to be compared, where there is room.
    state.isCompared = index.models.length > 3 && matchMedia('(min-width: 60rem)').matches;
    listCases();
    listen();
    go();
  }

  function listen() {
    const switches = { compare: 'isCompared', map: 'hasMap', truth: 'hasTruth', attention: 'hasAttention' };
    for (const [id, name] of Object.entries(switches)) $(id).onclick = () => change({ [name]: !state[name] });
    $('model').onchange = e => change({ model: +e.target.value, isCompared: false });
    $('opacity').oninput = e => change({ opacity: +e.target.value });
    $('slide').onchange = e => { location.hash = linkTo(state.case, e.target.value); };
    $('list-button').onclick = () => unfold($('list-button').ariaExpanded !== 'true');
    for (const [id, factor] of [['in', 2], ['out', 0.5]]) $(id).onclick = () => zoom(factor);
    $('more').onclick = () => {
      const isOpen = $('tiles').classList.toggle('all');
      Object.assign($('more'), { ariaExpanded: isOpen, textContent: isOpen ? 'Fewer tiles' : 'More tiles' });
    };
    $('whole').onclick = () => views[0].osd.viewport.goHome();
    // The address names the case, so this link must leave it alone.
    document.querySelector('.skip').onclick = e => {
      e.preventDefault();
      $('main').focus();
    };
    document.addEventListener('keydown', press);
    // A link to where the reader was leads there again.
    document.addEventListener('click', e => { if (e.target.closest('a')?.hash === location.hash) go(); });
    window.addEventListener('hashchange', go);
  }

  function listCases() {
    const others = index.models.length - 1, cell = text => element('td', { textContent: text });
    const heads = ['Case', 'Outcome', index.models[0].name, ...others === 0 ? [] : [others === 1 ? index.models[1].name : 'Others']];
    $('heads').append(...heads.map(title => element('th', { scope: 'col', title, textContent: shorten(title) })));
    const fit = (least, most, texts) => `${Math.min(most, texts.reduce((longest, t) => Math.max(longest, t.length), least))}ch`;
    const widths = { results: heads.length - 2, name: fit(6, 18, index.cases.map(c => c.name)),
      outcome: fit(8, 14, index.cases.map(c => c.outcome)) };
    for (const [name, value] of Object.entries(widths)) $('rows').style.setProperty(`--${name}`, value);
    const range = scores => [...new Set([Math.min(...scores), Math.max(...scores)])].map(number).join('–');
    const markOf = c => isWrong(c, c.scores[0]) ? 'wrong' : isUndecided(c.scores[0]) ? 'undecided' : '';
    const describe = ({ outcome, scores: [main, ...rest] }) => {
      const mark = markOf({ outcome, scores: [main] });
      return [cell(outcome), element('td', { className: mark }, number(main), mark && element('small', { textContent: mark })),
        ...others === 0 ? [] : [cell(range(rest))]];
    };
    list = new CaseList(index.cases, linkTo, index.models[0].name, describe, markOf, ({ outcome, scores }) => ({
      wrong: index.classes ? Math.abs((outcome === index.classes[1]) - scores[0]) : 0, apart: Math.max(...scores) - Math.min(...scores),
    }));
    $('sort').querySelector('[value=wrong]').hidden = !index.classes;
    $('sort').querySelector('[value=apart]').hidden = others === 0;
  }

  function unfold(isOpen) {
    $('list-button').ariaExpanded = isOpen;
    document.body.classList.toggle('has-list', isOpen);
  }

  function press(e) {
    if (!$('keys').checked || e.ctrlKey || e.altKey || e.metaKey || /^(text|search|select-one)$/.test(e.target.type)) return;
    const key = e.key.toLowerCase(), model = Number(key) - 1, step = { n: 1, p: -1 }[key];
    const button = $({ m: 'map', t: 'truth', a: 'attention', c: 'compare', d: server && 'draw', '+': 'in', '-': 'out', 0: 'whole' }[key]);
    if (step) list.step(step);
    else if (list.current < 0) return;
    else if (index.models[model]) change({ model, isCompared: false });
    else if (button && !button.hidden) button.click();
    else return;
    e.preventDefault();
  }

  function zoom(factor) {
    views[0].osd.viewport.zoomBy(factor);
    views[0].osd.viewport.applyConstraints();
  }

  // Shows what the address says; without one, the first case.
  async function go() {
    const [name, slide = 0, tile = null] = location.hash.slice(1).split('/').map(decodeURIComponent);
    const i = name ? index.cases.findIndex(c => c.name === name) : 0;
    list.mark(i);
    unfold(false);
    if (i < 0) return showUnknown(name);
    const read = await readCase(i);
    if (!read) cases.delete(i);
    if (list.current !== i || !read) return;
    data = read;
    document.body.classList.remove('unknown');
    Object.assign(state, { case: i, slide: Math.min(data.slides.length - 1, +slide), tile: tile === null ? null : +tile });
    draw();
    showSimilar();
    if (state.tile === null) return;
    views[0].whenOpen(() => views[0].moveTo(state.tile));
    $('stage').scrollIntoView({ block: 'nearest' });
  }

  function showUnknown(name) {
    document.body.classList.add('unknown');
    $('case').textContent = 'Unknown case';
    $('verdict').textContent = `“${name}” is not among the cases of this page. Choose one from the list.`;
  }

  // The last few cases stay in memory.
  function readCase(i) {
    const read = cases.get(i) ?? server?.read(index.cases[i].name) ?? new Promise(done => {
      waiting.set(i, done);
      const script = element('script', { src: `case-${i}.js`, onload: () => script.remove() });
      document.head.append(script);
    });
    cases.delete(i);
    cases.set(i, read);
    if (cases.size > maxCases) cases.delete(cases.keys().next().value);
    return read;
  }

  function load(i, loaded) {
    waiting.get(i)(loaded);
    waiting.delete(i);
  }

  function change(what) {
    // Attention is beside the map of one model.
    Object.assign(state, what.hasAttention && { isCompared: false }, what.isCompared && { hasAttention: false }, what);
    if ('model' in what || 'isCompared' in what || 'hasAttention' in what) draw();
    else look();
  }

  function look() {
    const pressed = { compare: state.isCompared, map: state.hasMap, truth: state.hasTruth, attention: state.hasAttention };
    for (const [id, is] of Object.entries(pressed)) $(id).ariaPressed = is;
    $('model').value = state.model;
    views.forEach(v => v.look({ opacity: state.hasMap ? state.opacity : 0, hasTruth: state.hasTruth, tile: state.tile }));
  }

  function draw() {
    const slide = data.slides[state.slide], models = state.isCompared ? index.models.map((_, i) => i) : [state.model];
    const hasAttention = typeof index.attentionRange?.[state.model] === 'number';
    $('truth').hidden = !slide.truth && !slide.drawn?.length;
    $('attention').hidden = !hasAttention;
    $('attention-colors').hidden = !(hasAttention && state.hasAttention);
    $('slide-choice').hidden = data.slides.length < 2;
    $('slide').replaceChildren(...data.slides.map((_, i) => element('option', { value: i, textContent: i + 1 })));
    $('slide').value = state.slide;
    answer(models);
    place(models.map(model => ({ model })).concat($('attention-colors').hidden ? [] : { model: state.model, isAttention: true }), slide);
    look();
    showRegions();
    showTiles();
    showFigures(slide);
    $('short').children[1].replaceChildren(...Proof.sumUp(index.models[state.model], index));
    $('proof').lastChild.replaceChildren(...Proof.describe(index.models[state.model], index, data.curves[state.model]));
    const { name, scores } = index.cases[state.case], { model } = state;
    server?.show({ view: views[0], patient: name, slide: state.slide, model, score: scores[model], isProbability: index.classes !== null });
  }

  // One view for each map that is shown, all on the same place. Views stay while their number does.
  function place(maps, slide) {
    if (views.length !== maps.length) {
      const bounds = views[0]?.bounds, places = maps.map(() => element('div', { className: 'slide' }));
      views.forEach(v => v.osd.destroy());
      $('views').replaceChildren(...places.map(p => element('figure', {}, element('figcaption', {}, element('button')), p)));
      $('views').style.setProperty('--columns', maps.length < 4 ? maps.length : Math.ceil(maps.length / 2));
      $('views').className = maps.length > 1 ? 'many' : '';
      views = places.map(p => new SlideView(p, follow, wait));
      if (bounds) views[0].osd.addOnceHandler('open', () => views[0].osd.viewport.fitBounds(bounds, true));
    }
    views.forEach((view, i) => {
      const { model, isAttention } = maps[i], proof = index.models[model], caption = $('views').children[i].querySelector('button');
      view.open(slide);
      view.sharpen(chosenTile());
      if (isAttention) view.showMap(slide.attention[model], index.attentionRange[model], SlideView.attention);
      else view.showMap(slide.contributions[model], index.range[model]);
      $('views').children[i].classList.toggle('unproven', !isAttention && !Proof.isExplanation(proof));
      $('views').children[i].classList.toggle('missing', !slide.folder);
      caption.onclick = () => change({ model, isCompared: false, hasAttention: false });
      caption.title = proof.name;
      caption.replaceChildren(element('span', { textContent: isAttention ? 'Attention' : shorten(proof.name) }),
        isAttention ? '' : describeScore(index.cases[state.case], model));
    });
    wait();
  }

  function describeScore(c, model) {
    const score = c.scores[model], doubt = isWrong(c, score) ? ' wrong' : Proof.isDoubtful(index.models[model]) ? ' reason?' : '';
    return element('b', { className: doubt && 'wrong', textContent: number(score) + doubt });
  }

  const wait = () => { $('views').ariaBusy = !views.every(v => v.isLoaded); };

  function follow(moved) {
    if (isFollowing) return;
    isFollowing = true;
    views.filter(v => v !== moved && v.bounds).forEach(v => v.osd.viewport.fitBounds(moved.bounds, true));
    isFollowing = false;
  }

  // Links the files that were written with the page. A served page has none.
  function showFigures(slide) {
    const link = (name, format) => element('a', { href: `${name}.${format.toLowerCase()}`, textContent: format });
    const figures = [['This heatmap', slide.figure], ['Decisive tiles of all cases', index.figure]].filter(([, name]) => name);
    const model = index.models.length > 1 ? `They show the model “${index.models[0].name}”. ` : '';
    $('figures').hidden = figures.length === 0;
    $('figures').lastChild.replaceChildren(
      ...figures.map(([title, name]) => element('p', {}, `${title}: `, link(name, 'PDF'), ' or ', link(name, 'SVG'))),
      element('p', {}, `${model}They name no patient, but your hospital decides whether its tissue may be published.`));
  }

  // Says how a model's result changes without the regions that were drawn.
  function showRegions() {
    $('region-file').textContent = `${data.slides[state.slide].name}.geojson`;
    $('regions').hidden = !data.regions;
    if (!data.regions) return;
    const { without, alone, control } = data.regions, m = state.model, score = index.cases[state.case].scores[m];
    $('regions').lastChild.textContent = `${without ? Proof.describeRegion(score, without[m], control[m], index.classes !== null)
      : 'No tile is left without the tissue that you drew.'} With this tissue alone the result is ${number(alone[m])}.`;
  }

  // Says what the models said and what happened, and whether their maps explain it.
  function answer(models) {
    const c = index.cases[state.case], [score] = models.map(m => c.scores[m]), count = models.length;
    const wrong = models.filter(m => isWrong(c, c.scores[m])).length;
    const proven = models.filter(m => Proof.isExplanation(index.models[m])).length;
    const undecided = models.filter(m => isUndecided(c.scores[m])).length;
    const some = (part, what) => `${part} of ${count} models are ${what}.`;
    const verdict = count === 1 ? wrong ? 'Wrong:' : undecided ? 'Undecided:' : 'Right:'
      : wrong ? some(wrong, 'wrong') : undecided ? some(undecided, 'undecided') : 'All models are right.';
    const hasVerdict = index.classes && c.outcome, subject = hasVerdict ? ' the model' : 'The model';
    const said = count > 1 ? '' : !index.classes ? `Result: ${number(score)}.`
      : `${subject} said ${undecided ? number(score) : `${answerOf(score)} (${number(score)})`}.`;
    $('case').textContent = c.name;
    $('verdict').replaceChildren(hasVerdict ? element('b', { className: wrong ? 'wrong' : undecided ? '' : 'right', textContent: verdict }) : '',
      `${said} ${c.outcome ? `Outcome: ${c.outcome}.` : 'The outcome is not known.'}`,
      c.isUnlike ? element('b', { className: 'wrong', textContent: ' These slides are unlike those of the study: do not rely on the result.' }) : '',
      ...(c.warnings ?? []).map(warning => element('b', { className: 'wrong', textContent: ` ${warning}` })),
      c.isTrained ? element('small', { textContent: ' The model was trained on this patient, so it looks better here than it is.' }) : '');
    $('tested').className = proven === count ? 'right' : 'wrong';
    const doubtful = models.map(m => index.models[m]).filter(Proof.isDoubtful).map(m => shorten(m.name));
    const { hasPlaces, unread = 0, x: { length: read } } = data.slides[state.slide];
    $('unread').hidden = unread === 0;
    $('unread').textContent = `The model read ${read.toLocaleString('en')} of ${(read + unread).toLocaleString('en')} tiles. `
      + 'Hatched tissue was not read, and may contain a lesion.';
    if (doubtful.length > 0 || !hasPlaces) $('tested').className = 'wrong';
    $('tested').textContent = !hasPlaces ? 'No heatmap: the bags do not say where tiles are. They are shown in the order of the file.'
      : doubtful.length > 0 ? `Right for a wrong reason? ${doubtful.join(', ')}.`
      : count > 1 ? `Tested: ${proven} of ${count} heatmaps explain their results.`
      : proven ? `Tested on ${index.tested} cases: the coloured tiles move results.`
      : index.tested < 2 ? 'One case is too few to test the heatmap.' : 'Not shown that the coloured tiles move results.';
  }

  function showTiles() {
    const top = data.top[state.model];
    $('decisive').textContent = index.models.length > 1 ? index.models[state.model].name : '';
    const group = (title, className, tiles) => tiles.length === 0 ? null : element('section', { className },
      element('h3', { textContent: title }), element('div', { className: 'row' }, ...tiles.map((t, i) => element('a', {
        href: linkTo(state.case, t.slide, t.tile), ariaLabel: `${title}: tile ${i + 1}`,
        ariaCurrent: t.slide === state.slide && t.tile === state.tile ? 'true' : null,
      }, t.picture ? element('img', { loading: 'lazy', src: t.picture, alt: '' }) : number(t.contribution)))));
    const focused = $('tiles').querySelector('a:focus')?.hash;
    $('tiles').replaceChildren(...[group(`For: ${index.output}`, 'for', top.filter(t => t.contribution > 0)),
      group(`Against: ${index.output}`, 'against', top.filter(t => t.contribution < 0))].filter(g => g));
    [...$('tiles').querySelectorAll('a')].find(a => a.hash === focused)?.focus({ preventScroll: true });
  }

  // Shows the tiles of the hospital's other patients that look most like the chosen one, with what happened to these patients.
  function showSimilar() {
    const found = chosenTile()?.similar ?? [];
    const show = ({ name, outcome, slide, tile, picture }) => {
      const i = index.cases.findIndex(c => c.name === name);
      return element(i < 0 ? 'div' : 'a', i < 0 ? {} : { href: linkTo(i, slide, tile) },
        picture && element('img', { src: picture, alt: '' }), element('span', { textContent: name }), element('b', { textContent: outcome }));
    };
    $('similar').hidden = found.length === 0;
    $('similar').lastChild.replaceChildren(element('div', { className: 'row' }, ...found.map(show)));
  }

  return { open, load };
})();
