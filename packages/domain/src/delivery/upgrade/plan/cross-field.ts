/** Cross-field validation of a plan, such as duplicate names and steps without a rollback. */

import { msg } from '@perennial/messages/message';
import type { FieldFault } from '../../../errors.ts';
import { withRemedy } from '../../../input/advice.ts';
import { duplicateFaults } from '../../../input/pairs.ts';
import { memberOf } from '../../../input/salvage.ts';
import { changing, type Found, listAt, missingUndoSteps } from './missing-undo.ts';

const textIn = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined);

const repeated = (found: readonly Found[], field: string): FieldFault[] =>
  duplicateFaults(
    found.map(({ value }) => textIn(memberOf(value, field))),
    (i) => `${found[i]?.path}/${field}`,
    (name) => msg('plan.duplicateName', { name }),
  );

const single = ['backup', 'restoreCheck', 'snapshot', 'drain', 'stop'];

const stepsOf = (recipe: unknown): Found[] => [
  ...single.flatMap((name) => {
    const value = memberOf(recipe, name);
    return value === undefined ? [] : [{ value, path: `/recipe/${name}` }];
  }),
  ...changing.flatMap((name) => listAt(memberOf(recipe, name), `/recipe/${name}`)),
];

const emergencyErrors = (plan: unknown): FieldFault[] =>
  memberOf(memberOf(plan, 'approvals'), 'passFreeze') !== undefined && memberOf(plan, 'risk') !== 'emergency'
    ? [
        {
          path: '/approvals/passFreeze',
          code: 'risk',
          ...msg('plan.passFreeze'),
        },
      ]
    : [];

const restWaveErrors = (waves: readonly Found[]): FieldFault[] => {
  const takesRest = ({ value }: Found): boolean => memberOf(memberOf(value, 'take'), 'rest') === true;
  const first = waves.findIndex(takesRest);
  return first === -1
    ? []
    : waves.slice(first + 1).map(({ path }) => ({
        path: `${path}/take`,
        code: 'empty',
        ...msg('plan.waveAfterRest', { path: waves[first]?.path ?? '' }),
      }));
};

const bounds = ['equals', 'min', 'max'];

/** Probes with no verdict of their own, unlike HTTP probes and webhooks. */
const measuring = ['sql', 'prometheus', 'command'];

/** Finds checks without an expectation. They can never pass and would block the first site. */
const missingExpectations = (checks: readonly Found[]): FieldFault[] =>
  checks.flatMap(({ value, path }) => {
    const expect = memberOf(value, 'expect');
    const kind = textIn(memberOf(memberOf(value, 'probe'), 'kind')) ?? '';
    const cannotPass =
      expect === undefined
        ? measuring.includes(kind) && memberOf(value, 'baseline') === undefined
        : bounds.every((bound) => memberOf(expect, bound) === undefined);
    return cannotPass
      ? [
          {
            path: `${path}/expect`,
            code: 'missing',
            ...msg('plan.expectationRequired'),
          },
        ]
      : [];
  });

/** A person gives one verdict, so rules for measurements would be ignored. */
const manualCheckErrors = (checks: readonly Found[]): FieldFault[] =>
  checks
    .filter(({ value }) => memberOf(memberOf(value, 'probe'), 'kind') === 'manual')
    .flatMap(({ value, path }) =>
      ['expect', 'baseline', 'count', 'intervalMs', 'failureLimit', 'inconclusiveLimit']
        .filter((name) => memberOf(value, name) !== undefined)
        .map((name) => ({ path: `${path}/${name}`, code: 'manual', ...msg('manual.notMeasured') })),
    );

export const crossFieldErrors = (plan: unknown): FieldFault[] => {
  const recipe = memberOf(plan, 'recipe');
  const waves = listAt(memberOf(plan, 'waves'), '/waves');
  const checks = ['checks', 'regression', 'invariants'].flatMap((name) =>
    listAt(memberOf(plan, name), `/${name}`),
  );
  return [
    ...repeated(stepsOf(recipe), 'id'),
    ...repeated(checks, 'id'),
    ...repeated(listAt(memberOf(memberOf(plan, 'writers'), 'commands'), '/writers/commands'), 'id'),
    ...manualCheckErrors(checks),
    ...repeated(waves, 'name'),
    ...missingExpectations(
      ['checks', 'regression'].flatMap((name) => listAt(memberOf(plan, name), `/${name}`)),
    ),
    ...missingUndoSteps(recipe).map((found) => ({
      path: found.path,
      code: found.code,
      ...withRemedy(found),
    })),
    ...emergencyErrors(plan),
    ...restWaveErrors(waves),
  ];
};
