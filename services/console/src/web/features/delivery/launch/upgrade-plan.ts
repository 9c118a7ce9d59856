/** Turns the answers of the draft form into an upgrade plan. */

import { defaultWaves, planNameOf } from '@perennial/features/customers/upgrade-setup/rules/draft';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import type { Locale } from '@perennial/messages/translate';
import { type Json, listAt } from '../../../parts/form/bind.ts';
import { given, linesOf, type Values } from '../../../parts/form/fields.ts';
import { withIdsAt } from '../../../parts/form/with-ids.ts';

type ManualStep = 'version' | 'backup' | 'restore-check' | 'stop' | 'snapshot' | 'install' | 'login';

const timeoutMs = '30m';

const stepsOf = (values: Values) => {
  const { backup, restoreCheck, install, undo, health } = given(
    values,
    'backup',
    'restoreCheck',
    'install',
    'undo',
    'health',
  );
  return {
    recipe: {
      backup: { id: 'backup', title: { zh: '备份', en: 'Backup' }, run: backup, timeoutMs },
      restoreCheck: {
        id: 'restore-check',
        title: { zh: '验证备份可恢复', en: 'Restore test' },
        run: restoreCheck,
        timeoutMs,
      },
      apply: [
        { id: 'install', title: { zh: '安装新版本', en: 'Installation' }, run: install, undo, timeoutMs },
      ],
      migrate: [],
    },
    checks: [
      { id: 'health', title: { zh: '健康检查', en: 'Health check' }, probe: { kind: 'http', path: health } },
    ],
    regression: [],
    invariants: [],
  };
};

const manualStepsOf = ({ role, installation, query }: Values, locale: Locale) => {
  const m = manualStepMessages(locale);
  const step = (id: ManualStep, minutes: number, undo?: 'start' | 'restore') => ({
    id,
    title: m(`step.${id}`),
    run: { role, instruction: (id === 'install' && installation?.trim()) || m(`do.${id}`) },
    ...(undo && { undo: { role, instruction: m(`do.${undo}`) } }),
    timeoutMs: `${minutes}m`,
  });
  const probe = { kind: 'manual', role, timeoutMs: '5m' };
  return {
    recipe: {
      version: step('version', 5),
      backup: step('backup', 15),
      restoreCheck: step('restore-check', 15),
      stop: step('stop', 5, 'start'),
      snapshot: step('snapshot', 15, 'restore'),
      apply: [step('install', 20)],
      migrate: [],
    },
    checks: [{ id: 'login', title: m('step.login'), probe: { ...probe, instruction: m('do.login') } }],
    regression: [],
    invariants: query?.trim() ? [{ id: 'data', title: m('step.data'), probe: { ...probe, query } }] : [],
  };
};

/** `earlier`: a plan whose steps and checks are reused. Otherwise those of the product file are, if there is one. */
export const upgradePlanOf = (
  values: Values,
  earlier?: Record<string, unknown>,
  hasProductFile = false,
  locale: Locale = 'en',
): object => {
  const [product = '', version = ''] = (values.release ?? '').split('@');
  const sites = linesOf(values.sites).filter(
    (site) => values.waived || values.scratch || site !== values.rehearsal,
  );
  const { recipe, checks, regression, invariants, data, preflight }: Record<string, unknown> =
    earlier ?? (values.manual ? manualStepsOf(values, locale) : hasProductFile ? {} : stepsOf(values));
  return {
    version: 2,
    name: planNameOf({ product, version }),
    release: { product, version },
    ...given(values, 'risk', 'reason', 'impact'),
    select: { sites },
    rehearsal: values.waived
      ? { site: values.rehearsal || undefined, waived: true }
      : { site: values.rehearsal, ...(values.scratch && { scratch: true }) },
    waves: defaultWaves(sites.length, locale),
    recipe,
    checks,
    regression,
    invariants,
    data,
    preflight,
  };
};

export const upgradeModel = (file: Json): Json => ({
  ...file,
  waves: listAt(file, 'waves').map(({ take, ...wave }) => {
    const [by] = Object.keys(take ?? {});
    return { ...wave, by, take: by === 'rest' ? undefined : take };
  }),
});

export const upgradeFile = (model: Json): Json => ({
  ...withIdsAt(model, {
    'recipe.apply': 'install',
    'recipe.migrate': 'migrate',
    'checks': 'check',
    'regression': 'test',
    'invariants': 'invariant',
  }),
  waves: listAt(model, 'waves').map(({ by, take, ...wave }) => ({
    ...wave,
    take: by === 'rest' ? { rest: true } : take,
  })),
});
