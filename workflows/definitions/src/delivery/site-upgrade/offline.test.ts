import { expect, test } from 'vitest';
import { statusReportOf } from './status.ts';
import { minute, play } from './testing/play.ts';

const lost = { by: 'site', what: 'The site agent has stopped polling for tasks.' };

/** A rehearsed site that is running its migration. */
const migrating = ({ site, terms } = {}) => {
  const game = play({ site, terms: { expectedMs: { invariants: 6.5 * minute }, ...terms } });
  game.start(
    () => ({ ms: 1_000 }),
    () => game.state().current?.name === 'run schema',
  );
  const alerts = () => game.state().events.filter(({ kind }) => /downtime|unreachable/.test(kind));
  const stall = (heldUp) => game.dispatch({ type: 'held-up', key: game.state().current.key, heldUp });
  return { ...game, alerts, stall, report: () => statusReportOf(game.state()) };
};

test('once the announced downtime has passed, a running step raises one alert and needs a person', () => {
  const game = migrating();
  const since = game.record().downSince;
  expect(game.report().offline).toMatchObject({ since, dueAt: since + 7 * minute });
  game.wait(since + 7 * minute - 1 - game.now());
  expect([game.alerts(), game.report().blocked]).toEqual([[], undefined]);
  game.wait(2 * minute);
  expect(game.alerts()).toMatchObject([{ kind: 'downtime-overdue', data: { step: 'run schema' } }]);
  expect(game.report().blocked).toMatchObject({ kind: 'overdue', stage: 'migrate' });
  game.run();
  expect(game.report()).toEqual({ site: game.record().site, attempt: 1, status: 'done' });
});

test('the times that a plan gives its offline stages lengthen the announced downtime', () => {
  const game = migrating({ terms: { configuredDowntimeMs: 90 * minute } });
  expect(game.report().offline.dueAt).toBe(game.record().downSince + 90 * minute);
});

test('an offline site that cannot be reached raises an alert within a minute, unless it is back by then', () => {
  const game = migrating();
  game.stall(lost);
  game.wait(30_000);
  game.stall(undefined);
  game.wait(minute);
  expect(game.alerts()).toEqual([]);
  game.stall(lost);
  game.wait(minute);
  expect(game.alerts()).toMatchObject([{ kind: 'unreachable-offline', reason: lost.what }]);
});

test.each([
  ['a rehearsal', { site: { wave: 0 } }],
  ['a history of an earlier release', { terms: { watchesDowntime: undefined } }],
])('%s has no clock', (_, options) => {
  const game = migrating(options);
  game.stall(lost);
  game.wait(9 * minute);
  expect([game.alerts(), game.report().offline]).toEqual([[], undefined]);
});
