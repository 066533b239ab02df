/// <reference path="pages.d.ts" />
'use strict';
/* global review, Served */
Served.start('review.json', ({ tiles, reader, answers }) => {
  // Answers are saved one after the other, so that an earlier state never replaces a later one.
  /** @type {Promise<unknown>} */
  let saving = Promise.resolve();
  review.open(tiles, {
    reader,
    answers,
    save: all => saving = saving.catch(() => null).then(() => Served.ask('answers', { reading: tiles.reading, reader, answers: all })),
  });
});
