/** The contract form's credit clauses and caps. */

import { periods } from '@perennial/domain/contracts/entitlement/rules';
import { levels } from '@perennial/domain/desk/ticket/rules';
import { availabilityClock } from '@perennial/domain/prevention/availability/rules';
import { choicesOf } from '../../../../parts/form/choices.ts';
import { scaled } from '../../../../parts/form/codecs.ts';
import type { Choice, Field, Values } from '../../../../parts/form/fields.ts';
import type { ClauseContext } from './clause-fields.ts';

const optional = true;
const half = true;
const inHours = scaled(3_600_000);

type PriceOptions = { prefix?: string; moreChoices?: Choice[]; when?: (row: Values) => boolean };

/** A sum, or a share of a period's fee. */
const priceFields = (
  { t, s }: ClauseContext,
  { prefix = '', moreChoices = [], when = () => true }: PriceOptions = {},
): Field[] => {
  const has = (basis: string) => (row: Values) => when(row) && (row[`${prefix}basis`] || 'fixed') === basis;
  return [
    {
      kind: 'pick',
      name: `${prefix}basis`,
      label: s('terms.basis'),
      choices: [...choicesOf(['fixed', 'share'], (basis) => s(`terms.basis.${basis}`)), ...moreChoices],
      initially: 'fixed',
      when,
    },
    { kind: 'number', name: `${prefix}amount.fixed`, label: s('terms.amount'), when: has('fixed') },
    {
      kind: 'number',
      name: `${prefix}amount.milliPct`,
      label: s('terms.percent'),
      codec: scaled(1_000),
      when: has('share'),
    },
    {
      kind: 'pick',
      name: `${prefix}amount.period`,
      label: t('entitlement.period'),
      choices: choicesOf(periods, (period) => s(`terms.period.${period}`)),
      when: has('share'),
    },
  ];
};

export const creditFields = (context: ClauseContext & { clocks: readonly Choice[] }): Field[] => {
  const { t, s, c, clocks } = context;
  const when = (values: Values): boolean => values['credits.clauses'] !== '';
  return [
    { kind: 'heading', name: 'breaches', label: t('contract.credits') },
    {
      kind: 'rows',
      name: 'credits.clauses',
      label: s('terms.clauses'),
      hint: s('terms.clausesHint'),
      add: s('terms.addClause'),
      columns: [
        { kind: 'line', name: 'id', label: t('common.id'), placeholder: 'p1-response' },
        { kind: 'many', name: 'on.levels', label: t('common.level'), choices: choicesOf(levels), optional },
        {
          kind: 'many',
          name: 'on.clocks',
          label: s('terms.target'),
          choices: [...clocks, { value: availabilityClock, label: t('clock.availability') }],
          optional,
        },
        ...priceFields(context, { moreChoices: [{ value: 'none', label: c('basis.none') }] }),
        {
          kind: 'rows',
          name: 'bands',
          label: c('creditBands'),
          hint: c('creditBandsHint'),
          add: c('addCreditBand'),
          columns: [
            { kind: 'number', name: 'below', label: c('bandBelow'), optional },
            { kind: 'number', name: 'overMs', label: c('bandOver'), codec: inHours, optional },
            ...priceFields(context),
          ],
        },
        {
          kind: 'pick',
          name: 'perOverrun.unit',
          label: c('delay'),
          choices: choicesOf(['day', 'open', 'wall'], (unit) => c(`delay.${unit}`)),
          optional,
        },
        {
          kind: 'number',
          name: 'perOverrun.everyMs',
          label: c('delayHours'),
          codec: inHours,
          when: (row) => ['open', 'wall'].includes(row['perOverrun.unit'] ?? ''),
        },
        ...priceFields(context, { prefix: 'perOverrun.', when: (row) => Boolean(row['perOverrun.unit']) }),
      ],
    },
    ...(['month', 'year'] as const).flatMap((per): Field[] => [
      { kind: 'number', name: `credits.caps.${per}`, label: s(`terms.cap.${per}`), optional, half, when },
      { kind: 'number', name: `credits.caps.${per}Percent`, label: c(`${per}Percent`), optional, half, when },
    ]),
  ];
};
