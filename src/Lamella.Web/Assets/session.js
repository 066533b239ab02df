'use strict';
// Empties a page when its person has signed out, has lost a role, or has reached the end of the session.
{
  const checkMilliseconds = 2000;

  /** A server that restarts is back within this time. After it, the session may have ended unnoticed. */
  const graceMilliseconds = 60_000;

  const { account, roles = '' } = document.currentScript?.dataset ?? {};
  const notice = Object.assign(document.createElement('p'), { role: 'alert' });
  notice.style.cssText = 'position: fixed; inset: 30% 1rem auto; text-align: center';
  let confirmedAt = Date.now();
  let hasSentForm = false;
  let hasEnded = false;

  /** Hides the page, and keeps its layout and what was typed. @param {string} reason */
  const hide = reason => {
    document.body.style.opacity = '0';
    document.body.inert = true;
    notice.textContent = reason;
    document.documentElement.append(notice);
  };

  const show = () => {
    if (!notice.isConnected) return;
    notice.remove();
    document.body.style.opacity = '';
    document.body.inert = false;
  };

  const end = () => {
    hasEnded = true;
    document.title = 'Lamella';
    document.body.replaceChildren();
    hide('Your session has ended. Sign in to the console again.');

    // A navigation would cancel the form's own, which can lead to the sign-out at the identity provider.
    if (hasSentForm) return;

    // Loading the page again also discards what its scripts hold. A question about unsaved answers must not prevent that.
    addEventListener('beforeunload', event => event.stopImmediatePropagation(), { capture: true });
    location.replace(location.pathname + location.search);
  };

  /** @returns {Promise<{ account: string, roles: string[] } | null>} Null if the server does not say who is signed in. */
  const readPerson = async () => {
    try {
      const response = await fetch('/session', { signal: AbortSignal.timeout(graceMilliseconds) });
      return response.ok ? await response.json() : null;
    } catch {
      return null;
    }
  };

  const check = async () => {
    const person = await readPerson();
    if (hasEnded) return;
    if (!person) {
      const isOverdue = Date.now() - confirmedAt > graceMilliseconds;
      if (isOverdue) hide('This page is hidden until the server answers again.');
      return;
    }

    const hasAllRoles = roles.split(' ').every(role => !role || person.roles.includes(role));
    if (person.account !== account || !hasAllRoles) {
      end();
      return;
    }
    confirmedAt = Date.now();
    show();
  };

  const watch = async () => {
    await check();
    if (!hasEnded) setTimeout(watch, checkMilliseconds);
  };

  addEventListener('submit', event => { hasSentForm = !event.defaultPrevented; });

  // A browser slows the timers of a tab that nobody sees.
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden) check();
  });

  // The back button can restore a page from memory. It stays hidden until the next check has passed.
  addEventListener('pagehide', event => {
    hasSentForm = false;
    if (event.persisted && !hasEnded) hide('Checking your session …');
  });

  addEventListener('DOMContentLoaded', watch);
}
