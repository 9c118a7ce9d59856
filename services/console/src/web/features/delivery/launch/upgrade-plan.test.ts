import { parseUpgradePlan } from '@perennial/domain/delivery/upgrade/plan/read';
import { yamlOf } from '@perennial/domain/input/yaml/edit';
import { parseUnresolvedPlan } from '@perennial/features/prevention/product/rules/resolve-plan';
import { expect, test } from 'vitest';
import { upgradePlanOf } from './upgrade-plan.ts';

const reason = '批次效期: "FEFO"\n# not a comment\n- nor a list';
const values = {
  release: 'erp@1.3.0+Build',
  risk: 'normal',
  reason,
  impact: 'no',
  sites: 'a\nb\nstaging',
  rehearsal: 'staging',
  backup: './erp backup',
  restoreCheck: './erp check',
  install: './erp install "$TO"',
  undo: './erp undo',
  health: '/health',
};

test('a drafted plan is valid, keeps the user’s text, and can lend its steps to the next one', () => {
  const first = parseUpgradePlan(yamlOf(upgradePlanOf(values)));
  if (!('plan' in first)) throw new Error(JSON.stringify(first.faults));
  expect(first.plan).toMatchObject({ reason, impact: 'no', select: { sites: ['a', 'b'] } });
  const next = parseUpgradePlan(yamlOf(upgradePlanOf({ ...values, install: '', sites: 'a' }, first.plan)));
  expect(next).toMatchObject({ plan: { recipe: first.plan.recipe, waves: [{ take: { rest: true } }] } });
});

test('with a product file, the draft is a version 2 plan without steps of its own', () => {
  const text = yamlOf(upgradePlanOf(values, undefined, true));
  expect(parseUnresolvedPlan(text)).toMatchObject({ plan: { version: 2 } });
  expect(text).not.toMatch(/recipe|checks|data/);
});
