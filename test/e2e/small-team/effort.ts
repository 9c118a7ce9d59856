import type { Page } from 'playwright-core';

type Counts = { clicks: number; fields: number };

/** Counts the clicks and the fields that are typed in, on all watched pages and across navigations. */
export const countEffort = () => {
  let counts: Counts = { clicks: 0, fields: 0 };
  return {
    watch: async (page: Page): Promise<void> => {
      await page.exposeFunction('countEffort', (kind: keyof Counts) => {
        counts[kind] += 1;
      });
      // When the layout shifts under a click, Playwright stops it at the window and clicks again. Only the second one reaches the document.
      await page.addInitScript(`
        document.addEventListener('pointerdown', () => countEffort('clicks'), true);
        addEventListener('input', ({ target }) => /checkbox|radio/.test(target.type) || countEffort('fields'), true);
      `);
    },
    of: async (step: () => Promise<void>): Promise<Counts> => {
      counts = { clicks: 0, fields: 0 };
      await step();
      return { ...counts };
    },
  };
};
