'use strict';
/* global Served */
// Saves the patterns that a reader proposes.
document.querySelector('form')?.addEventListener('submit', async event => {
  event.preventDefault();
  const field = /** @type {HTMLTextAreaElement} */ (document.getElementById('patterns'));
  const note = /** @type {HTMLElement} */ (document.getElementById('note'));
  const patterns = field.value.split('\n').map(line => line.trim()).filter(line => line.length > 0);
  note.textContent = '';
  try {
    await Served.ask('proposals', { patterns });
    note.textContent = 'Saved.';
  } catch (error) {
    note.textContent = `Not saved: ${/** @type {Error} */ (error).message}`;
  }
});
