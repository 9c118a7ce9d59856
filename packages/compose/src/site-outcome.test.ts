import { aSite } from '@perennial/domain/delivery/upgrade/testing/a-site';
import { english, msg } from '@perennial/messages/message';
import { expect, test } from 'vitest';
import { customerOutcomeOf, siteOutcomeText } from './site-outcome.ts';
import { isUrgentSiteEvent, siteText } from './upgrade.ts';

const writers = [
  { state: 'held', kind: 'account', name: 'mes' },
  { state: 'gone', kind: 'account', name: 'edi' },
];
const done = aSite({ outcome: 'done', downtimeMs: 75_000, writerHolds: [{ from: 0, to: 60_000, writers }] });
const loss = {
  since: 0,
  countedAt: 1,
  tables: [{ name: 'lot', before: 3, now: 60, written: 57 }],
  unknown: ['ERROR 1142'],
};
const caveats = ['The view v_old is broken.', english('copy.notLoaded', { detail: 'ERROR 1064' })];
const back = {
  ...done,
  outcome: 'rolled-back',
  rollback: { cause: 'gate', calledAt: 90_000, endedAt: 99_000, verdict: 'failed', reason: 'ERROR 1', loss },
  safetyCopies: [{ at: 95_000, location: '/srv/copy', caveats }],
};

test.each([
  ['done', done, 'done'],
  ['done', { ...done, wave: 0 }, undefined],
  ['failed', { outcome: 'failed' }, 'failed'],
  ['skipped', { outcome: 'skipped' }, undefined],
  ['rollback-withdrawn', { approvals: [{ state: 'executing' }] }, 'kept'],
  ['rollback-withdrawn', { approvals: [{ state: 'pending' }] }, undefined],
  ['blocked', {}, undefined],
  ['blocked', { downSince: 1 }, 'offline'],
  ['downtime-overdue', { downSince: 1 }, 'offline'],
  ['downtime-overdue', {}, undefined],
  ['unreachable-offline', { downSince: 1 }, undefined],
  ['in-service', { rollback: { cause: 'window', endedAt: 5 } }, 'postponed'],
  ['in-service', { rollback: { cause: 'window', endedAt: 4 } }, undefined],
])('what a customer hears of: %s (%#)', (kind, site, outcome) => {
  expect(customerOutcomeOf({ kind, at: 5, data: {} }, aSite(site))).toBe(outcome);
});

test('the customer reads what to resend, and staff who was held', () => {
  expect(siteOutcomeText('done', done, { locale: 'en', timeZone: 'UTC' }).text).toMatch(
    /upgraded to 1.1.0.*00:00:00.*00:01:00.*what is missing.*An interface.*1 min 15 s/s,
  );
  expect(siteText({ kind: 'done', data: {} }, done, 'en').text).toMatch(
    /with warnings.*mes.*Not fully given back/s,
  );
});

test.each([
  ['en', /rolled back to 1.0.0.*not be completed.*not confirm.*57.*may differ.*A copy.*incomplete/s],
  ['zh-CN', /已回退至 1.0.0.*未能确认.*57.*未能准确统计.*副本.*不完整/s],
])('the final loss comes with its copy, and without commands or output: %s', (locale, expected) => {
  const { text } = siteOutcomeText('rolled-back', back, { locale, timeZone: 'UTC' });
  expect(text).toMatch(expected);
  expect(text).not.toMatch(/ERROR|perennial|srv|edi|mes|lot|v_old|hold/);
  expect(siteText({ kind: 'rolled-back', data: {} }, back, locale).text).toMatch(
    /(not verified|未通过验证).*57.*v_old/s,
  );
});

test('an account set that was not rolled back is named, and casts no doubt on the counts', () => {
  const later = msg('coverage.later', { names: ['erp_003'] });
  const rollback = { ...back.rollback, loss: { ...loss, unknown: [later.message], messages: [later] } };
  const { text } = siteOutcomeText('rolled-back', { ...back, rollback }, { locale: 'en', timeZone: 'UTC' });
  expect(text).toContain('not rolled back: erp_003');
  expect(text).not.toContain('may differ');
});

test.each([
  ['downtime-overdue', /still offline after its announced downtime.*"Rollback".*Safety copy/s],
  ['unreachable-offline', /offline and cannot be reached.*Start its agent/s],
])('%s pages the leads, and names the step', (kind, expected) => {
  const event = { kind, data: { step: 'site.copy' } };
  expect(isUrgentSiteEvent(event)).toBe(true);
  expect(siteText(event, aSite({ downSince: 1, rollback: { calledAt: 2 } }), 'en').text).toMatch(expected);
});

test.each([
  [['drain', 'verify'], false],
  [['verify'], true],
])('a manual upgrade has a warning only if there was data to compare: %j', (stages, warns) => {
  const steps = [
    { id: 'install', reported: {} },
    ...stages.map((stage) => ({ id: 'site.data', stage, warning: true })),
  ];
  const site = aSite({ outcome: 'done', steps });
  expect(/warnings/.test(siteText({ kind: 'done', data: {} }, site, 'en').text)).toBe(warns);
  expect(/noted points/.test(siteOutcomeText('done', site, { locale: 'en', timeZone: 'UTC' }).text)).toBe(
    warns,
  );
});

test.each([
  ['unheld', /^No other writer was held from /m, /Writer hold from/],
  ['held', /^Writer hold from /m, /No other writer/],
  ['gone', /^Writer hold from /m, /No other writer/],
])('a mail says either when writers were held or that none was: %s', (state, said, unsaid) => {
  const writerHolds = [{ from: 0, to: 60_000, writers: [{ kind: 'account', name: 'mes', state }] }];
  const { text } = siteText({ kind: 'done', data: {} }, { ...done, writerHolds }, 'en');
  expect(text).toMatch(said);
  expect(text).not.toMatch(unsaid);
});
