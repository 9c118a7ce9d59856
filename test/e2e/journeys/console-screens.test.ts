/** Checks every screen of the console in Chinese, for failed requests, untranslated text and WCAG violations. */

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { idsAndEnglishOn } from '../browser/chinese.ts';
import { barriersOn } from '../browser/look-over.ts';
import { namedIds, typedText } from '../console/demo-text.ts';
import { listRoutes, routeOf } from '../console/navigation.ts';
import { roundTimeout, setUpScreens } from '../console/screen-round.ts';
import { setUpWorld } from '../console/world.ts';

const its = setUpWorld();
const { screens, checkScreens } = setUpScreens(its);

test('every route of the console has a screen in screens.ts', async () => {
  const { visits } = its();
  await visits.become('lead');
  const page = await visits.open('/');
  const all = screens().flatMap(([, ofRole]) => ofRole);
  const covered = await Promise.all(all.map(({ at }) => routeOf(page, at)));
  expect(new Set(covered)).toEqual(new Set(await listRoutes(page)));
});

/** The console shows a failed request as a translated, accessible alert, which the other checks accept. */
const failedRequestsOn = (page: Page): Promise<string[]> =>
  page
    .locator('[role=alert]', { hasText: '请求失败' })
    .evaluateAll((alerts) => alerts.map((one) => `${one.textContent}`));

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

test('no Chinese screen violates WCAG, or shows a failed request, an id or an English sentence', {
  timeout: roundTimeout,
}, async () => {
  const { visits, aside, scope } = its();
  const ids = await namedIds(aside.store, scope);
  const typed = typedText();
  const sample = await visits.become('visitor');
  await sample.setContent(
    '<p>处理人：li-wei</p><p>Site has no readOnlyConnection</p><p role="alert">请求失败</p><p>李伟 <code>li-wei</code></p>',
  );
  expect(await idsAndEnglishOn(sample, ids, typed)).toHaveLength(2);
  expect(await failedRequestsOn(sample)).toHaveLength(1);
  const faults = await checkScreens('zh-CN', async (page, seen) => [
    ...(await failedRequestsOn(page)),
    ...(await barriersOn(page, seen)),
    ...(await idsAndEnglishOn(page, ids, typed)),
  ]);
  expect(faults.filter((fault) => !asIntended.some((pattern) => pattern.test(fault)))).toEqual([]);
});
