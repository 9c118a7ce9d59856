import { expect, test } from 'vitest';
import { planHash, showPlan } from '../plan/hash.ts';
import type { Step, UpgradePlan } from '../plan/rules.ts';
import { aPlan } from '../testing/a-plan.ts';
import { refusalOfTask } from './authorize.ts';
import { isSignedBy, newKeyPair, signText } from './keys.ts';

const probe = { kind: 'command', run: './count.sh' } as const;
const plan: UpgradePlan = aPlan({ invariants: [{ id: 'count', probe }] });
const [install] = plan.recipe.apply;
const refusal = (step: Step | undefined, over: object = {}) =>
  refusalOfTask(
    {
      id: 't',
      work: {
        kind: 'execute',
        order: {
          key: 'k',
          step: step ?? expect.fail('no step'),
          direction: 'run',
          givenAt: 1,
          planHash: planHash(plan),
          env: { PERENNIAL_SITE: 'acme' },
          ...over,
        },
      },
    },
    [showPlan(plan)],
  );

test('every step of the plan is run, and none that differs by a letter', () => {
  const { backup, restoreCheck, snapshot, drain, apply, migrate } = plan.recipe;
  for (const step of [backup, restoreCheck, snapshot, drain, ...apply, ...migrate])
    expect(refusal(step)).toBeUndefined();
  for (const over of [
    { run: './install.sh ' },
    { undo: 'rm -rf /' },
    { check: 'true' },
    { timeoutMs: 60_001 },
  ])
    expect(refusal({ ...(install ?? expect.fail('no step')), ...over })).toContain('does not stand so');
});

test('a step may be given less time than planned: its window closes', () => {
  expect(refusal({ ...(install ?? expect.fail('no step')), timeoutMs: 59_000 })).toBeUndefined();
});

test('refuses a plan that is missing or has another hash', () => {
  expect(refusal(install, { planHash: planHash(aPlan({ reason: 'another' })) })).toContain('was shown');
});

test.each(['PATH', 'LD_PRELOAD', 'ENV', 'perennial_site'])('%s is no variable of a plan', (name) => {
  expect(refusal(install, { env: { [name]: 'x' } })).toContain(name);
});

test('only the scripts of planned checks may run as probes', () => {
  const ask = (script: string) =>
    refusalOfTask(
      {
        id: 't',
        work: { kind: 'ask', question: { script, planHash: planHash(plan), env: {}, timeoutMs: 1 } },
      },
      [showPlan(plan)],
    );
  expect(ask('./count.sh')).toBeUndefined();
  expect(ask('./install.sh')).toContain('does not stand');
});

test('a signature is valid for one text and key; malformed ones are rejected', () => {
  const [own, other] = [newKeyPair(), newKeyPair()];
  const signature = signText('{"a":1}', own.privateKey);
  expect(isSignedBy(own.publicKey, '{"a":1}', signature)).toBe(true);
  expect(isSignedBy(own.publicKey, '{"a":2}', signature)).toBe(false);
  expect(isSignedBy(other.publicKey, '{"a":1}', signature)).toBe(false);
  for (const wrong of [undefined, null, '', 'x', `A${signature}`])
    expect(isSignedBy(own.publicKey, '{"a":1}', wrong)).toBe(false);
});

test('an agent runs the probes of requirements, but is shown only their hashes', () => {
  const sql = { kind: 'sql', query: 'select count(*) from bohai_lot' };
  const tests = [sql, { kind: 'command', run: './bohai.sh' }].map((one) => ({ kind: 'probe', probe: one }));
  const tested = aPlan({ requirements: [{ key: 'A', customer: 'bohai', tests }] });
  const bound = { planHash: planHash(tested), env: {} };
  const allowed = [
    { kind: 'probe', ...bound, probe: sql },
    { kind: 'ask', question: { ...bound, script: './bohai.sh' } },
    { kind: 'probe', ...bound, probe: sql, whole: true },
    { kind: 'ask', question: { ...bound, script: './other.sh' } },
  ].map((work) => refusalOfTask({ id: 't', work }, [showPlan(tested)]) === undefined);
  expect(allowed).toEqual([true, true, false, false]);
  expect(JSON.stringify(showPlan(tested))).not.toContain('bohai');
});
