/** Safety invariants that must hold for any sequence of events. */

import { verdicts } from '@perennial/domain/delivery/migration/verdict/rules';
import { siteCommands } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import { onceOf, siteOutcomes } from '@perennial/domain/delivery/upgrade/site/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { openHold } from '@perennial/domain/delivery/upgrade/writer-hold/rules';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { SiteOrder } from './contract.ts';
import { countKey } from './hold.ts';
import { minute, play, type SiteDriver, type Verdict } from './testing/play.ts';

const by = { id: 'lei', kind: 'person' } as const;
const orders: SiteOrder[] = [
  { name: 'begin' },
  { name: 'go' },
  { name: 'pause', reason: 'x', by },
  { name: 'resume' },
  { name: 'resume' },
  { name: 'abort', reason: 'x', by },
  { name: 'rollback', reason: 'x', now: true, by },
];
const step = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.record({ answer: fc.constantFrom(...Array<Verdict>(16).fill('passed'), ...verdicts) }),
  },
  { weight: 1, arbitrary: fc.record({ fail: fc.constant(true) }) },
  { weight: 3, arbitrary: fc.record({ say: fc.constantFrom('retry', 'retry', ...siteCommands) }) },
  { weight: 1, arbitrary: fc.record({ order: fc.constantFrom(...orders) }) },
  { weight: 1, arbitrary: fc.record({ wait: fc.constantFrom(1_000, minute, 60 * minute, 90_000 * minute) }) },
);

/** Whether the action is an order to the site's shell. */
const isOrder = ({ name }: { name: string }): boolean => /^(run |undo |site.copy)/.test(name);

const { recipe } = aPlan();
const oneWay = { ...recipe, migrate: [{ id: 'schema', run: 'x', timeoutMs: minute }] };
const stop = { ...recipe.drain, id: 'stop' };
const plans = [
  ['steps that can be undone', aPlan({ soakMs: 5 * minute })],
  ['a one-way migration', aPlan({ version: 1, soakMs: 5 * minute, recipe: oneWay })],
  ['a writer hold', aPlan({ version: 2, recipe: { ...oneWay, stop }, writers: { steps: [stop] } })],
  ['no drain', aPlan({ version: 2, recipe: { ...oneWay, stop, drain: undefined } })],
];

/** Users have always written, and the loss is signed a minute after it was counted. */
const answerHold = (game: SiteDriver): void => {
  if (game.state().release) game.release('passed');
  const key = countKey(game.state());
  const { approval: no, calledAt } = game.record().heldRollback ?? {};
  const loss = { tables: [{ name: 'stock' }], unknown: [] };
  if (key) game.dispatch({ type: 'counted', result: { type: 'answered', key, answer: { loss } } });
  else if (no && game.now() >= calledAt + minute)
    game.dispatch({ type: 'approval', outcome: { no, state: 'executing' } });
};

/** No snapshot is restored over what users may have written, unless it was backed up and counted after they left. */
const mustSaveWrites = (game: SiteDriver): void => {
  const door = game.state().terms.drain ? 'drain' : 'stop';
  const names = game.names();
  const restored = names.lastIndexOf('undo snapshot');
  const since = names.slice(names.lastIndexOf('run snapshot', restored), Math.max(0, restored));
  if (since.includes(`undo ${door}`))
    expect(since.slice(since.lastIndexOf(`undo ${door}`)).join()).toMatch(
      new RegExp(`run ${door}.*count-loss.*site.copy`),
    );
};

const mustCopyFirst = (game: SiteDriver): void => {
  const changes = game.names().filter((name) => /install|schema|snapshot|site.copy/.test(name));
  expect(changes.join()).not.toMatch(/run \w+,undo/);
};

const mustHold = (game: SiteDriver): void => {
  const { record, events, current } = game.state();
  expect(events.at(-1)?.seq ?? 1).toBe(events.length + 1);
  // Order keys must be unique, because the site's journal would skip a repeat. That is wanted for a change whose result is unknown.
  const isAskedAgain = (d) => d.isUnknown && /install|schema/.test(d.name);
  const given = game.did.filter((d) => isOrder(d) && !isAskedAgain(d)).map((d) => `${d.attempt} ${d.name}`);
  expect(given).toEqual([...new Set(given)]);
  const once = events.flatMap((event) => onceOf(event) ?? []);
  expect(once).toEqual([...new Set(once)]);
  const { outcome, rollback, steps } = record;
  if (game.state().terms.writerHoldMs && /install|schema|snapshot|site.copy/.test(current?.name))
    expect(openHold(record)).toBeDefined();
  if (outcome === undefined) return;
  if (outcome !== 'failed') expect(openHold(record)).toBeUndefined();
  expect(current).toBeUndefined();
  expect(record.blockers).toEqual([]);
  if (outcome !== 'failed') expect(record.downSince).toBeUndefined();
  if (outcome === 'rolled-back') expect(rollback).toMatchObject({ verdict: 'passed' });
  if (outcome === 'rolled-back' || outcome === 'skipped') expect(record.begun).toEqual([]);
  if (outcome === 'done')
    for (const one of steps.filter((s) => s.stage !== 'rollback'))
      expect(one.verdict === 'passed' || one.accepted !== undefined).toBe(true);
};

test.each(plans)(
  'no end without its proof, no order given twice, nobody left outside: %s',
  async (_, plan) => {
    const ends = new Set<string>();
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 70, size: 'large' }), fc.boolean(), (happened, asks) => {
        const game = play({ plan, asks });
        game.order({ name: 'begin' });
        for (const one of happened) {
          if ('answer' in one || 'fail' in one) {
            const before = game.did.length;
            game.run(
              () => ('answer' in one ? { verdict: one.answer } : new Error('x')),
              () => game.did.length > before || (game.state().asking === undefined && !game.state().current),
            );
          } else if ('say' in one)
            game.say(
              one.say,
              {
                'skip': { reason: 'x' },
                'keep': { reason: 'x' },
                'retry': {},
                'release-writers': { reason: 'x' },
                'rollback': { reason: 'x', now: asks },
                'accept': { finding: game.record().blockers[0]?.finding ?? '', reason: 'x' },
                'postpone': { startsAt: game.now() + 60 * minute },
                'extend-window': { until: game.now() + 60 * minute, reason: 'x' },
              }[one.say],
            );
          else if ('order' in one) game.order(one.order);
          else game.wait(one.wait);
          answerHold(game);
          mustHold(game);
          mustSaveWrites(game);
          mustCopyFirst(game);
          const { outcome } = game.record();
          if (outcome !== undefined) ends.add(outcome);
        }
      }),
      { numRuns: 200, seed: 7 },
    );
    expect([...ends].sort()).toEqual([...siteOutcomes].sort());
  },
);
