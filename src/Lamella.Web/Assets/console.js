'use strict';
// What pages of a console do beyond plain forms. They work without it, except that they do not update themselves.
{
  /** Milliseconds before a stream that was refused is tried again. */
  const retry = 3000;
  let isTyping = false;
  document.addEventListener('input', () => { isTyping = true; });
  document.addEventListener('submit', () => { isTyping = true; });

  /** @param {Element} part */
  const stageOf = part => part.querySelector('[data-stage]')?.getAttribute('data-stage');

  /**
   * Replaces a part with what the server has rendered, and keeps what is unfolded and what has the focus.
   * @param {Element} part
   * @param {string} markup
   */
  const replace = (part, markup) => {
    const controls = () => [...part.querySelectorAll('a, summary, [tabindex]')];
    const focused = controls().findIndex(control => control === document.activeElement);
    const open = [...part.querySelectorAll('details')].map(details => details.open);
    part.innerHTML = markup;
    part.querySelectorAll('details').forEach((details, i) => { details.open = open[i] ?? details.open; });
    /** @type {HTMLElement | undefined} */ (controls()[focused])?.focus({ preventScroll: true });
  };

  /**
   * Reads the whole page again, and keeps the confirmation of the last act. It is no navigation, which would cancel the person's own.
   * @param {Element} part
   */
  const advance = async part => {
    const address = part.getAttribute('data-live')?.replace(/\/live$/, '') || '/';
    const response = await fetch(address, { headers: { Accept: 'text/html' } });
    const next = new DOMParser().parseFromString(await response.text(), 'text/html').querySelector('main');
    const main = part.closest('main');
    if (!response.ok || response.redirected || !next || !main || isTyping) return;
    enhance(next);
    main.replaceChildren(...main.querySelectorAll(':scope > .notice.good:not(.passing)'), ...next.childNodes);
    main.querySelectorAll('[data-live]').forEach(follow);
  };

  /** @param {Element} part */
  const follow = part => {
    const stage = stageOf(part);
    /** @type {EventSource | undefined} */
    let events;
    // A browser has few connections for one host, so a page that nobody sees gives its own back.
    const connect = () => {
      events?.close();
      if (document.hidden || !part.isConnected) return;
      const opened = events = new EventSource(part.getAttribute('data-live') ?? '');
      opened.onmessage = async event => {
        part.classList.remove('stale');
        replace(part, event.data);
        if (stageOf(part) === stage || isTyping) return;
        opened.close();
        await advance(part).catch(() => null);
        setTimeout(connect, retry);
      };
      opened.onerror = () => {
        setTimeout(() => part.classList.toggle('stale', events?.readyState !== EventSource.OPEN), retry);
        if (opened.readyState === EventSource.CLOSED) setTimeout(connect, retry);
      };
    };
    document.addEventListener('visibilitychange', connect);
    connect();
  };

  /** @param {Element} text */
  const offerCopy = text => {
    const button = Object.assign(document.createElement('button'), { type: 'button', textContent: 'Copy' });
    button.onclick = () => navigator.clipboard.writeText(text.textContent ?? '').then(() => { button.textContent = 'Copied'; });
    text.after(button);
  };

  /** Puts a chosen file's text into the field that it names, if it begins as required. @param {HTMLInputElement} file */
  const offerFile = file => {
    file.closest('[hidden]')?.removeAttribute('hidden');
    file.onchange = async () => {
      const field = /** @type {HTMLTextAreaElement} */ (file.form?.elements.namedItem(file.dataset.into ?? ''));
      const text = await file.files?.[0]?.text() ?? field.value;
      const isAccepted = text.startsWith(file.dataset.beginning ?? '');
      field.value = isAccepted ? text : '';
      file.setCustomValidity(isAccepted ? '' : file.dataset.refusal ?? '');
      file.reportValidity();
    };
  };

  /** Keeps the lists of columns in step with the table that their form has chosen. @param {Element} lists */
  const offerColumns = lists => {
    const table = /** @type {HTMLSelectElement} */ (lists.closest('form')?.elements.namedItem('table'));
    /** @param {string} words */
    const say = words => lists.replaceChildren(Object.assign(document.createElement('p'), { className: 'soft', role: 'status', textContent: words }));
    const update = async () => {
      const chosen = table.value;
      if (lists.querySelector('input')?.value === chosen) return;
      say('Reading the columns …');
      const address = lists.getAttribute('data-columns') + encodeURIComponent(chosen);
      const markup = await fetch(address).then(response => response.text()).catch(() => '');
      if (table.value !== chosen) return;
      const next = new DOMParser().parseFromString(markup, 'text/html').querySelector('[data-columns]');
      if (next) lists.replaceChildren(...next.childNodes);
      else say('Reading the columns failed. Reload the page.');
    };
    table.addEventListener('change', update);
    update();
  };

  /** Asks before a link to another step discards what was typed. @param {Element} link */
  const guardTyping = link => {
    link.addEventListener('click', event => {
      if (isTyping && !confirm('Your entries in this step are not saved yet. Leave it anyway?')) event.preventDefault();
    });
  };

  /** Keeps a page's acts from sending a draft that lacks what was typed into its choices. @param {Element} choices */
  const guardChoices = choices => {
    // A field may belong to the form without lying in it.
    document.addEventListener('input', event => {
      if (/** @type {HTMLInputElement} */ (event.target).form !== choices) return;
      document.querySelectorAll('[data-uses-choices] button').forEach(button => button.setAttribute('disabled', ''));
      document.querySelectorAll('[data-uses-choices] .notice').forEach(notice => notice.removeAttribute('hidden'));
    });
  };

  /** @param {ParentNode} page */
  const enhance = page => {
    page.querySelectorAll('[data-columns]').forEach(offerColumns);
    page.querySelectorAll('.steps a').forEach(guardTyping);
    page.querySelectorAll('#draft-choices').forEach(guardChoices);
    page.querySelectorAll('[data-copy]').forEach(offerCopy);
    page.querySelectorAll('input').forEach(input => input.dataset.into && offerFile(input));
  };

  enhance(document);
  document.querySelectorAll('[data-live]').forEach(follow);
}
