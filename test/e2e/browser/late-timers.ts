import type { Page } from 'playwright-core';

/** In the page: timers without a delay are held back; gives what runs them. */
const holdTimers = `(() => {
  const { setTimeout: later } = window;
  const { promise, resolve } = Promise.withResolvers();
  window.setTimeout = (run, ms, ...rest) => later(ms ? run : () => promise.then(run), ms, ...rest);
  return () => {
    window.setTimeout = later;
    resolve();
    return new Promise((done) => later(done));
  };
})()`;

/** As a busy browser does it: all keys of `typing` come first, and the timers that they have set afterwards. */
export const withLateTimers = async (page: Page, typing: () => Promise<void>): Promise<void> => {
  const held = await page.evaluateHandle<{ release: () => Promise<void> }>(`({ release: ${holdTimers} })`);
  try {
    await typing();
  } finally {
    await held.evaluate(({ release }) => release());
  }
};
