import { readFileSync } from 'node:fs';
import { refusalOfTask } from '@perennial/domain/delivery/upgrade/agent/authorize';
import { scriptedPlan } from '@perennial/domain/delivery/upgrade/manual/scripted';
import { isScriptless } from '@perennial/domain/delivery/upgrade/manual/scriptless';
import { planHash, showPlan } from '@perennial/domain/delivery/upgrade/plan/hash';
import { readUpgradePlan } from '@perennial/domain/delivery/upgrade/plan/read';
import { sitePart } from '@perennial/domain/delivery/upgrade/plan/schema';
import { aManualPlan } from '@perennial/domain/delivery/upgrade/testing/a-manual-plan';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { expect, test } from 'vitest';
import { readProduct } from '../../../prevention/product/rules/read.ts';
import { resolvingReader } from '../../../prevention/product/rules/resolve-plan.ts';

const told = { role: 'engineer', instruction: '双击 Setup.exe' };

test('the shipped example is valid, and needs no shell', () => {
  const text = readFileSync(
    new URL('../../../../../cli/examples/upgrade-manual.yaml', import.meta.url),
    'utf8',
  );
  const { plan, faults } = resolvingReader([]).parsePlan(text);
  expect([faults, isScriptless(plan)]).toEqual([undefined, true]);
});

test('the hash binds the instructions, but an agent neither sees nor runs them', () => {
  const plan = aManualPlan();
  const shown = showPlan(plan);
  const { version: _, ...atSite } = shown.atSite;
  expect(JSON.stringify(sitePart.parse(atSite))).not.toMatch(/Please|SELECT/);
  expect(planHash(aManualPlan({}, 'qa'))).not.toBe(planHash(plan));
  const order = { planHash: planHash(plan), step: { id: 'install', run: 'Please install', timeoutMs: 1 } };
  expect(refusalOfTask({ work: { kind: 'execute', order } }, [shown])).toContain('install');
  expect(scriptedPlan(aPlan())).toStrictEqual(aPlan());
});

test('a product file gives its instructions to a plan, without built-in scripts', () => {
  const commands = Object.fromEntries(
    ['version', 'stop', 'start', 'install', 'backup', 'restoreCheck'].map((name) => [name, told]),
  );
  const written = {
    product: 'erp',
    engine: 'mysql',
    commands,
    checks: [{ id: 'login', probe: { how: 'manual', ...told } }],
  };
  expect(readProduct(written).faults).toMatchObject([{ path: '/commands/install' }]);
  const { file } = readProduct({
    ...written,
    commands: { ...commands, snapshot: { run: told, undo: told } },
  });
  const { recipe: _, checks: __, ...rest } = aManualPlan();
  const { plan } = resolvingReader([file]).readPlan(rest);
  expect(plan.recipe.apply[0].run.instruction).toEqual({ zh: told.instruction, en: told.instruction });
  expect(isScriptless(plan)).toBe(true);
});

test.each([
  [
    '/recipe/apply/0/run/role',
    {
      recipe: {
        ...aManualPlan().recipe,
        apply: [{ id: 'a', timeoutMs: 1_000, run: { ...told, role: 'dba' } }],
      },
    },
  ],
  [
    '/checks/0/probe/instruction',
    { checks: [{ id: 'a', probe: { kind: 'manual', ...told, instruction: ' ' } }] },
  ],
  ['/checks/0/expect', { checks: [{ id: 'a', probe: { kind: 'manual', ...told }, expect: { min: 1 } }] }],
  ['/invariants/0/probe', { invariants: [{ id: 'a', probe: { kind: 'manual', role: 'qa' } }] }],
])('%s is refused', (path, over) => {
  expect(readUpgradePlan(aManualPlan(over)).faults).toMatchObject([{ path }]);
});
