'use strict';
// Whether a model's map explains its results: what happened when tiles were taken away or added.
class Proof {
  // A map explains if the most relevant tiles matter more than random ones, by more than the interval over patients.
  static isExplanation(model) { return model.needed?.low > 0; }

  // A model that is sound sees the marked tissue as the main one does.
  static isDoubtful(model) { return Proof.#canJudge(model) && model.truth.low <= 0.5; }

  // With fewer patients, intervals are so wide that every model would look doubtful.
  static #canJudge({ marked }) { return marked >= 5; }

  // Compares the result without a drawn region with the range of results without as many random tiles.
  static describeRegion(score, without, [low, high], isProbability) {
    const logit = p => Math.log((p + 1e-4) / (1 - p + 1e-4)), isSlight = isProbability && Math.abs(logit(without) - logit(score)) < 0.4;
    // The answer must follow from the numbers as the reader sees them.
    const [left, least, most] = [without, Math.min(low, score), Math.max(high, score)].map(x => +x.toFixed(2));
    const answer = left >= least && left <= most ? 'Random tiles can matter as much as'
      : isSlight ? 'The result depends a little on' : 'The result depends on';
    return `${answer} the tissue that you drew. Without it, the result is ${number(without)} instead of ${number(score)}; `
      + `without as many random tiles, ${number(low)} to ${number(high)}.`;
  }

  // Answers in a sentence or two whether the map can be believed.
  static sumUp(model, { tested, known, positives, classes }) {
    const text = (textContent, className = '') => element('p', { className, textContent }), useless = Proof.#describeUseless(model);
    // A C-index also compares events with each other, so more events than half of the patients do not make it less certain.
    const compared = classes ? positives : Math.min(positives, known / 2);
    const mayGuess = !useless && Proof.#mayGuess(model, compared, known - compared);
    return [
      useless && text(`${useless} What it uses says nothing about the disease.`, 'wrong'),
      mayGuess && text(`On the ${known} patients tested here, guessing may do as well as this model. Its report has the full test.`),
      Proof.isExplanation(model) ? text('The heatmap shows what the model uses: results change more without its tiles than without random ones.', useless || mayGuess ? '' : 'right')
        : text(`The heatmap is not shown to explain results: as far as ${tested === 1 ? 'one patient' : `${tested} patients`} can tell, random tiles may matter as much.`, 'wrong'),
      !useless && Proof.isDoubtful(model) && text('It misses the marked areas: its right answers may have a wrong reason.', 'wrong'),
    ].filter(part => part);
  }

  // own has the curves of the case that is shown.
  static describe(model, { classes, output, isMarkedFor, known }, own) {
    const interval = m => number(m.mean) + (m.low === null ? '' : ` (${number(m.low)} to ${number(m.high)})`);
    const text = (textContent, className = '') => element('p', { className, textContent });
    const { needed, enough, truth, curves, changedWithout, changedWith } = model;
    const useless = Proof.#describeUseless(model), about = mean => `about ${Math.round(mean)}`;
    const change = classes ? 'answers change' : 'patients move between the lower and the higher half';
    return [
      changedWithout && text(`When the most relevant tenth of the tiles is removed, ${changedWithout.relevant[0]} of ${changedWithout.patients} ${change}, `
        + `against ${about(changedWithout.random[0])} for a random tenth. For the most relevant half it is ${changedWithout.relevant[1]}, `
        + `against ${about(changedWithout.random[1])} for a random half.`),
      changedWith && text(`When the most relevant tenth is added to a patient with the opposite answer, ${changedWith.relevant[0]} `
        + `of ${changedWith.patients} answers change, against ${about(changedWith.random[0])} for a random tenth. For the most relevant half `
        + `it is ${changedWith.relevant[1]}, against ${about(changedWith.random[1])}.`),
      truth && !Proof.#canJudge(model) && text(`Too few patients have marked areas to judge the model by them. AUC of tiles: ${number(truth.mean)}.`),
      Proof.#canJudge(model) && text(Proof.#describeTruth(truth, output, isMarkedFor), truth.low > Proof.#useful && !useless ? 'right' : truth.low > 0.5 ? '' : 'wrong'),
      Proof.#describeAccuracy(model, classes ? 'AUC' : 'C-index', known),
      curves.needed && element('div', {},
        needed && text(`Removing relevant tiles moves the model's score by ${interval(needed)} more than removing random ones. `
          + `${enough ? `Adding them moves it by ${interval(enough)} more. ` : ''}The heatmap passes the test if removal has an interval above 0.`),
        text('How far it moves with the most relevant tiles first (orange), and with random ones (dashed):'),
        ...Proof.#plot('tiles taken away', own?.needed, curves.needed), ...Proof.#plot('added to another patient', own?.enough, curves.enough)),
    ].filter(part => part);
  }

  // A lower AUC is hardly better than chance.
  static #useful = 0.7;

  // Says that a model is right no more often than by chance, as far as its study tells, or this page without one.
  static #describeUseless({ accuracy, inStudy }) {
    const known = inStudy?.interval ?? (typeof accuracy === 'number' ? { low: accuracy - 0.1, high: accuracy + 0.1 } : null);
    if (!known || known.low > 0.5) return '';
    return `This model ${known.high < 0.5 ? 'tells the outcomes apart the wrong way round' : 'hardly tells the outcomes apart'}.`;
  }

  // Whether chance could explain a model's accuracy on this page, where its study's figure is unknown.
  static #mayGuess({ accuracy, inStudy }, positives, negatives) {
    if (inStudy || typeof accuracy !== 'number') return false;
    // By chance, an AUC has the variance (n + 1) / (12 n1 n0), after Mann and Whitney. For a C-index, that is approximate.
    const standardError = Math.sqrt((positives + negatives + 1) / (12 * positives * negatives));
    return accuracy - 1.96 * standardError <= 0.5;
  }

  // Whether the map finds the tissue that was marked.
  static #describeTruth({ mean, low, high }, output, isMarkedFor) {
    const interval = `AUC of tiles: ${number(mean)} (${number(Math.max(0, low))} to ${number(Math.min(1, high))}).`;
    const [own, other] = isMarkedFor ? ['for', 'against'] : ['against', 'for'];
    if (low > 0.5)
      return `It ${low > Proof.#useful ? 'finds' : 'tells'} the marked areas${low > Proof.#useful ? '' : ' from other tissue, but not well'}. `
        + `To the model they speak ${own}: ${output}. ${interval}`;
    const fault = high < 0.5 ? `To this model the marked areas speak ${other}: ${output}. To the first model it is the opposite.`
      : 'Over all patients it does not tell the marked areas from other tissue.';
    return `${fault} ${interval} Its right answers may have a wrong reason: switch off the heatmap and compare patients of both outcomes.`;
  }

  // How often the model is right, here and in its study.
  static #describeAccuracy({ accuracy, inStudy }, metric, count) {
    const where = typeof inStudy?.elsewhere === 'number' ? ' at the hospitals that trained it' : '';
    const parts = [typeof accuracy === 'number' && `${number(accuracy)} on the ${count} tested patients`,
      typeof inStudy?.home === 'number' && `${number(inStudy.home)} in the study${where}`,
      typeof inStudy?.elsewhere === 'number' && `${number(inStudy.elsewhere)} on average at other hospitals`].filter(part => part);
    return parts.length > 0 && element('p', { textContent: `${metric} of the model: ${parts.join('; ')}.` });
  }

  // Draws the curves of one case and their mean over all, on one scale.
  static #plot(what, own, mean) {
    const shown = [['This case', own], ['All cases', mean]].filter(([, curve]) => curve);
    const all = shown.flatMap(([, curve]) => [...curve.relevant, ...curve.random]), low = Math.min(0, ...all), high = Math.max(0, ...all);
    return shown.map(([whose, { shares, relevant, random }]) => {
      const x = share => 34 + 224 * Math.sqrt(share / shares.at(-1)), y = value => 86 - 60 * (value - low) / (high - low || 1);
      const line = (values, name) => `<polyline class="${name}" points="${[[x(0), y(0)], ...values.map((v, i) => [x(shares[i]), y(v)])]
        .map(point => point.map(n => n.toFixed(1)).join()).join(' ')}"/>`;
      const label = (left, top, words, anchor = 'end') => `<text x="${left}" y="${top}" text-anchor="${anchor}">${words}</text>`;
      const end = high >= -low ? high : low;
      return element('div', { innerHTML: `<svg viewBox="0 0 262 104" role="img" aria-label="${whose}: ${what}">
        ${label(0, 14, `${whose}: ${what}`, 'start')}${label(30, y(0) + 3, 0)}${end ? label(30, y(end) + 3, +end.toPrecision(2)) : ''}
        <line x1="${x(0)}" x2="258" y1="${y(0)}" y2="${y(0)}"/>${line(random, 'random')}${line(relevant, 'relevant')}
        ${label(x(0.01), 100, '1 %', 'middle')}${label(x(0.1), 100, '10 %', 'middle')}${label(260, 100, '50 % of tiles')}</svg>` });
    });
  }
}
