import type { Page } from 'playwright-core';

/** Counts the clicks on a page and the fields that are typed in, across navigations. */
export const countEffort = async (page: Page) => {
  let counts = { clicks: 0, fields: 0 };
  await page.exposeFunction('countEffort', (kind: keyof typeof counts) => {
    counts[kind] += 1;
  });
  // When the layout shifts under a click, Playwright stops it at the window and clicks again. Only the second one reaches the document.
  await page.addInitScript(`
    document.addEventListener('pointerdown', () => countEffort('clicks'), true);
    addEventListener('input', ({ target }) => /checkbox|radio/.test(target.type) || countEffort('fields'), true);
  `);
  return async (step: () => Promise<void>): Promise<typeof counts> => {
    counts = { clicks: 0, fields: 0 };
    await step();
    return { ...counts };
  };
};
