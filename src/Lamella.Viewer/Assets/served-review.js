/// <reference path="pages.d.ts" />
'use strict';
/* global AnswerSaver, review, Served */
Served.start('review.json', ({ tiles, reader, answers, isUnblinded, next }) => {
  if (isUnblinded) {
    location.replace('galleries');
    return;
  }
  const saver = new AnswerSaver(tiles.reading, reader, answers.length);
  review.open(tiles, { reader, answers, next, save: all => saver.save(all) });

  const hint = document.createElement('p');
  hint.textContent = 'Next, you can see similar decisive tiles side by side, and propose a pattern that nobody listed. Your answers are then final.';
  const button = Object.assign(document.createElement('button'), { id: 'galleries', className: 'main', textContent: 'See the galleries' });
  document.getElementById('last')?.after(hint, button);
  button.addEventListener('click', async () => {
    try {
      await saver.flush();
      await Served.ask('proposals', {});
      location.assign('galleries');
    } catch (error) {
      Served.say(/** @type {Error} */ (error).message);
    }
  });
});
