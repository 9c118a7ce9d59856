/** Checks every screen of the console in the pseudo-language, for untranslated text and clipped layout. */

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { barriersOn, clippedOn, overflowOf, untranslatedOn } from '../browser/look-over.ts';
import { type Check, roundTimeout, setUpScreens } from '../console/screen-round.ts';
import { setUpWorld } from '../console/world.ts';

const widths = [1440, 1024, 390];

const { checkScreens } = setUpScreens(setUpWorld());

const misfitsOn = async (page: Page): Promise<string[]> => {
  const wider = await overflowOf(page);
  return [...(wider > 0 ? [`${wider} px too wide`] : []), ...(await clippedOn(page))];
};

const layoutOf = async (page: Page): Promise<string[]> => {
  const found: string[] = [];
  for (const width of widths) {
    await page.setViewportSize({ width, height: 900 });
    let faults = await misfitsOn(page);
    // Tables that scroll learn of their new width some frames later.
    for (let frame = 0; frame < 30 && faults.length > 0; frame += 1) {
      await page.evaluate('new Promise((done) => requestAnimationFrame(() => setTimeout(done)))');
      faults = await misfitsOn(page);
    }
    found.push(...faults.map((fault) => `at ${width}: ${fault}`));
  }
  await page.setViewportSize({ width: 1440, height: 900 });
  return found;
};

const crowdedOn = async (page: Page): Promise<string[]> => {
  const sizes = await page
    .locator('[role=tablist], #content > nav')
    .evaluateAll((rows) => rows.map((row) => row.children.length));
  return sizes.filter((size) => size > 6).map((size) => `${size} tabs in a row`);
};

// Two subjects share this round, because showing a screen costs more than checking it.
test('every word is translated and fits when it grows, and the dark scheme meets WCAG', {
  timeout: roundTimeout,
}, async () => {
  const check: Check = async (page, seen) => [
    ...(await barriersOn(page, seen)),
    ...(await untranslatedOn(page)).map((text) => `untranslated: ${text}`),
    ...(await layoutOf(page)),
    ...(await crowdedOn(page)),
  ];
  expect(await checkScreens('pseudo', check, 'dark')).toEqual([]);
});
