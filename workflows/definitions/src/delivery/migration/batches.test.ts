import { expect, test } from 'vitest';
import type { StepResult } from './activities.ts';
import type { Work } from './keys.ts';
import { aPlan, passed, play, type Script } from './testing/play.ts';

const counts = { read: 5, written: 5, quarantined: 0, merged: 0 };
const all = (names: readonly string[] = []): StepResult => ({
  ...passed,
  accounts: names.map((name) => ({ name, ...counts })),
});
const smallTables = (count: number, waveOf: (i: number) => number = () => 0): StepResult => ({
  ...passed,
  tables: Array.from({ length: count }, (_, i) => ({ name: `t${i}`, wave: waveOf(i), rows: 5, small: true })),
});
const scripted =
  (probe: StepResult, batch: (work: Work) => StepResult | Error | undefined = () => undefined): Script =>
  (work) => {
    if (work.step === 'probe') return probe;
    return work.tables && (batch(work) ?? all(work.tables));
  };
const unrehearsed = () => play(aPlan({ rehearsals: { count: 0 } }));

test('2,000 small tables are copied and verified in 20 batches each', () => {
  const game = unrehearsed().through('go-no-go', scripted(smallTables(2_000)));
  expect(game.record().tables.filter(({ state, read }) => state === 'verified' && read === 5)).toHaveLength(
    2_000,
  );
  expect(game.asked.filter((step) => /Tables?\b/.test(step))).toHaveLength(40);
});

test('no table is copied before the tables of earlier waves', () => {
  const script = scripted(smallTables(250, (i) => 2 - Math.floor(i / 110)));
  const game = unrehearsed().through('go-no-go', (work, record) => {
    const { tables } = record;
    const before = new Set(tables.filter(({ state }) => state === 'copied').map(({ name }) => name));
    for (const name of work.step === 'copyTables' ? (work.tables ?? []) : []) {
      const wave = tables.find((table) => table.name === name)?.wave ?? 0;
      expect(tables.filter((table) => table.wave < wave && !before.has(table.name))).toEqual([]);
      before.add(name);
    }
    return script(work, record);
  });
  expect(game.record().phase).toBe('go-no-go');
});

test('a table that its batch hands back is handled alone, and its failure stops the run', () => {
  const script = scripted(smallTables(12), ({ tables = [] }) =>
    tables.includes('t3') ? { ...all(tables.slice(0, 3)), alone: ['t3'] } : undefined,
  );
  const game = unrehearsed().through('go-no-go', script, (table) => `${table} is refused`);
  expect(game.blockers()).toMatchObject([{ step: 'copy', table: 't3', reason: 't3 is refused' }]);
  expect(game.record().tables.filter(({ state }) => state === 'copied')).toHaveLength(11);
});

test('after a batch has failed as a whole, no table of it counts as verified without its own verification', () => {
  const script = scripted(smallTables(12), ({ step }) =>
    step === 'verifyTables' ? new Error('lost') : undefined,
  );
  const game = unrehearsed().through('go-no-go', script);
  expect(game.asked.filter((step) => step.startsWith('verifyTable '))).toHaveLength(12);
});

test('an abort waits for a batch before it takes the load back', () => {
  const script = scripted(smallTables(12));
  const game = unrehearsed().through('approval', script);
  game.approve('load');
  game.outcome('M-1.load.1', 'executing');
  for (const work of game.due()) game.answer(work);
  game.say('abort', { reason: 'stop' });
  game.settle(script);
  expect(game.asked.slice(-3)).toEqual(['copyTables', 'stopDelta', 'discardLoad']);
});
