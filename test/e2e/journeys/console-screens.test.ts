/** Checks every screen of the console for untranslated text, clipped layout and WCAG violations. */

import { soak } from '@perennial/testkit/env';
import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { idsAndEnglishOn } from '../browser/chinese.ts';
import { barriersOn, clippedOn, overflowOf, untranslatedOn } from '../browser/look-over.ts';
import { namedIds, typedText } from '../console/demo-text.ts';
import { listRoutes, onScreen, routeOf } from '../console/navigation.ts';
import { createRecords } from '../console/screen-records.ts';
import { nameOf, screensOf } from '../console/screens.ts';
import { setUpWorld } from '../console/world.ts';

const widths = [1440, 1024, 390];
const timeout = 900_000;

const its = setUpWorld();
let screens: ReturnType<typeof screensOf>;

beforeAll(async () => {
  screens = screensOf(await createRecords(its()));
}, 360_000);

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

/** `seen`: selectors of the parts that are on an earlier screen of this role, too. */
type Check = (page: Page, seen: string[]) => Promise<string[]>;

const shell = ['.mantine-AppShell-header', '.mantine-AppShell-navbar'];

/** Loads the console once for each role, and returns the faults that `check` finds on all screens. */
const checkScreens = async (
  lang: string,
  check: Check,
  colorScheme: 'light' | 'dark' = 'light',
): Promise<string[]> => {
  const { visits } = its();
  const faults: string[] = [];
  for (const [role, ofRole] of screens) {
    const page = await visits.become(role);
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.emulateMedia({ colorScheme });
    await visits.open(`/?lang=${lang}`);
    await page.locator('h1').waitFor();
    for (const [i, screen] of ofRole.entries()) {
      // A button may open a part of the shell.
      const seen = i > 0 && !screen.open ? shell : [];
      const found = await onScreen(page, screen, () => check(page, seen));
      faults.push(...found.map((fault) => `${role} ${nameOf(screen)} ${fault}`));
    }
  }
  return faults;
};

test('every route of the console has a screen in screens.ts', async () => {
  const { visits } = its();
  await visits.become('lead');
  const page = await visits.open('/');
  const all = screens.flatMap(([, ofRole]) => ofRole);
  const covered = await Promise.all(all.map(({ at }) => routeOf(page, at)));
  expect(new Set(covered)).toEqual(new Set(await listRoutes(page)));
});

// Two subjects share this round, because showing a screen costs more than checking it.
test('every word is translated and fits when it grows, and the dark scheme meets WCAG', {
  timeout: 2 * timeout,
}, async () => {
  const check: Check = async (page, seen) => [
    ...(await barriersOn(page, seen)),
    ...(await untranslatedOn(page)).map((text) => `untranslated: ${text}`),
    ...(await layoutOf(page)),
    ...(await crowdedOn(page)),
  ];
  expect(await checkScreens('pseudo', check, 'dark')).toEqual([]);
});

const asIntended = [
  // A database's own error is shown as it is.
  /\/health-checks\/.* English: relation "[\w.]+" does not exist$/,
  // The synonyms pair Chinese terms with English ones.
  /tab=synonyms (id|English): /,
  // A role that the demo's contract defines has no other name, and is spelled like one of its modules.
  / id: 角色：quality$/,
  // A document that is signed cites its contract by id, because titles need not be unique.
  /\/(annual-reviews|statements)\/.* id: (公式来源: )?acme-service(, 版本 \d+)?$/,
];

test('no Chinese screen violates WCAG, or shows an id or an English sentence', { timeout }, async () => {
  const { visits, aside, scope } = its();
  const ids = await namedIds(aside.store, scope);
  const typed = typedText();
  const sample = await visits.become('visitor');
  await sample.setContent(
    '<p>处理人：li-wei</p><p>Site has no readOnlyConnection</p><p>李伟 <code>li-wei</code></p>',
  );
  expect(await idsAndEnglishOn(sample, ids, typed)).toHaveLength(2);
  const faults = await checkScreens('zh-CN', async (page, seen) => [
    ...(await barriersOn(page, seen)),
    ...(await idsAndEnglishOn(page, ids, typed)),
  ]);
  expect(faults.filter((fault) => !asIntended.some((pattern) => pattern.test(fault)))).toEqual([]);
});

// The pseudo-language is made from the English texts, so this adds little.
test.runIf(soak)('no English screen violates WCAG in the dark scheme', { timeout }, async () => {
  expect(await checkScreens('en', barriersOn, 'dark')).toEqual([]);
});
