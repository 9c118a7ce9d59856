/** The fields of the contract form, named by their path in the model. */

import { instalmentPeriods } from '@perennial/domain/contracts/contract/rules';
import { periods, serviceKeys, zeroRules } from '@perennial/domain/contracts/entitlement/rules';
import { clockKinds } from '@perennial/domain/contracts/sla/policy/rules';
import { faultClasses, impacts, levels, ticketTypes, urgencies } from '@perennial/domain/desk/ticket/rules';
import { policyIds } from '@perennial/domain/platform/approval/rules';
import { localName } from '@perennial/messages/format/name';
import { choicesOf, timeZones } from '../../../../parts/form/choices.ts';
import { scaled } from '../../../../parts/form/codecs.ts';
import type { Choice, Field, Values } from '../../../../parts/form/fields.ts';
import {
  type ClauseContext,
  escalationField,
  feeFields,
  noticeFields,
  otherClausesField,
  paymentFields,
  scheduleFields,
  stepsField,
} from './clause-fields.ts';
import { creditFields } from './credit-fields.ts';
import { type ContractFile, units } from './model.ts';

type Context = ClauseContext & {
  hours: readonly Choice[];
  modules: readonly Choice[];
  sites: readonly { id: string; name: string; customer: string }[];
  clocks: readonly Choice[];
};

const optional = true;
const half = true;

const clocksField = (context: Context, name: string, label: string): Field => {
  const { t, s, c, hours, clocks } = context;
  return {
    kind: 'rows',
    name,
    label,
    hint: name === 'levels.P4.clocks' ? c('fourthLevelHint') : undefined,
    add: s('terms.addTarget'),
    columns: [
      {
        kind: 'pick',
        name: 'name',
        label: s('terms.target'),
        choices: clocks,
      },
      {
        kind: 'number',
        name: 'target.amount',
        label: s('terms.within'),
        when: (row) => row['target.unit'] !== 'sameDay',
      },
      {
        kind: 'pick',
        name: 'target.unit',
        label: s('terms.unit'),
        choices: [
          ...choicesOf(units, (unit) => s(`terms.unit.${unit}`)),
          { value: 'sameDay', label: c('sameDay') },
        ],
        initially: 'hours',
      },
      { kind: 'pick', name: 'hours', label: s('terms.hours'), choices: hours, initially: hours[0]?.value },
      {
        kind: 'pick',
        name: 'kind',
        label: s('terms.kind'),
        choices: choicesOf(clockKinds, (kind) => t(`clockKind.${kind}`)),
        initially: 'sla',
      },
      stepsField(context),
    ],
  };
};

const slaFields = (context: Context, { phases = [] }: ContractFile): Field[] => {
  const { t, s, locale } = context;
  return [
    {
      kind: 'heading',
      name: 'sla',
      label: t('contract.slaTargets'),
      hint: phases.length > 0 ? s('terms.phasesHint') : undefined,
    },
    ...levels.map((level) => clocksField(context, `levels.${level}.clocks`, level)),
    ...levels.map(
      (level): Field => ({
        kind: 'number',
        name: `levels.${level}.updateEveryMs`,
        label: s('terms.updateEvery', { level }),
        codec: scaled(3_600_000),
        optional,
        quarter: true,
      }),
    ),
    ...phases.flatMap(({ name, nameZh, levels: own }, i): Field[] => [
      {
        kind: 'heading',
        name: `phase${i}`,
        label: s('terms.phase', { name: localName({ name, nameZh }, locale) }),
      },
      { kind: 'date', name: `phases.${i}.from`, label: s('terms.from'), half },
      { kind: 'date', name: `phases.${i}.to`, label: s('terms.to'), half },
      ...levels
        .filter((level) => own[level])
        .map((level) => clocksField(context, `phases.${i}.levels.${level}.clocks`, level)),
    ]),
    { kind: 'heading', name: 'priority', label: s('terms.matrix'), hint: s('terms.matrixHint') },
    ...impacts.flatMap((impact) =>
      urgencies.map(
        (urgency): Field => ({
          kind: 'pick',
          name: `matrix.${impact}.${urgency}`,
          label: `${t(`impact.${impact}`)} · ${t(`urgency.${urgency}`)}`,
          choices: choicesOf(levels),
          quarter: true,
        }),
      ),
    ),
  ];
};

const serviceFields = ({ t, s }: Context): Field[] => {
  const isLimited = (row: Values): boolean => row['entitlement.unit'] !== 'unlimited';
  const periodChoices = choicesOf(periods, (period) => s(`terms.period.${period}`));
  return [
    { kind: 'heading', name: 'entitlements', label: t('contract.entitlements') },
    {
      kind: 'rows',
      name: 'services',
      label: s('terms.services'),
      hint: s('terms.servicesHint'),
      add: s('terms.addService'),
      unique: 'key',
      columns: [
        {
          kind: 'pick',
          name: 'key',
          label: t('entitlement.service'),
          choices: choicesOf(serviceKeys, (key) => t(`service.${key}`)),
        },
        {
          kind: 'pick',
          name: 'entitlement.unit',
          label: s('terms.limit'),
          choices: choicesOf(['unlimited', 'count', 'hours', 'days'], (unit) => s(`terms.limit.${unit}`)),
          initially: 'unlimited',
        },
        { kind: 'number', name: 'entitlement.amount', label: s('terms.quantity'), when: isLimited },
        {
          kind: 'pick',
          name: 'entitlement.per',
          label: t('entitlement.period'),
          choices: periodChoices,
          when: isLimited,
        },
        {
          kind: 'pick',
          name: 'atZero',
          label: s('terms.atZero'),
          choices: choicesOf(zeroRules, (rule) => t(`zeroRule.${rule}`)),
          initially: 'refuse',
          when: isLimited,
        },
        {
          kind: 'number',
          name: 'rate',
          label: s('terms.rate'),
          optional: true,
          when: (row) => isLimited(row) && row.atZero === 'bill',
        },
      ],
    },
  ];
};

export const contractFields = (context: Context, file: ContractFile, isNew: boolean): Field[] => {
  const { t, s, c, modules, sites } = context;
  const when = () => isNew;
  return [
    { kind: 'entry', of: 'customers', name: 'customer', label: t('common.customer'), half, when },
    { kind: 'line', name: 'id', label: s('field.id'), hint: s('field.idHint'), optional, half, when },
    { kind: 'line', name: 'title', label: s('field.nameEn'), optional, half },
    { kind: 'line', name: 'titleZh', label: s('field.nameZh'), optional, half },
    {
      kind: 'many',
      name: 'sites',
      label: c('sites'),
      hint: c('sitesHint'),
      choices: sites
        .filter(({ customer }) => customer === file.customer)
        .map(({ id, name }) => ({ value: id, label: name })),
      optional,
    },
    { kind: 'date', name: 'from', label: s('terms.from'), quarter: true },
    { kind: 'date', name: 'to', label: s('terms.to'), quarter: true },
    { kind: 'pick', name: 'timeZone', label: t('calendar.timeZone'), choices: timeZones(), half },
    {
      kind: 'pick',
      name: 'periods',
      label: s('clause.periods'),
      hint: s('terms.periodsHint'),
      choices: choicesOf(['contract', 'calendar'] as const, (one) => s(`terms.periods.${one}`)),
      optional,
      half,
    },
    { kind: 'heading', name: 'payment', label: s('terms.payment') },
    {
      kind: 'pick',
      name: 'instalments',
      label: c('instalments'),
      choices: choicesOf(instalmentPeriods, (per) =>
        per === 'once'
          ? c('every.once')
          : per === 'half-year'
            ? s('terms.halfYearly')
            : s('terms.instalments', { per }),
      ),
      optional,
      half,
    },
    { kind: 'number', name: 'annualFee.amount', label: s('terms.fee'), optional, quarter: true },
    {
      kind: 'pick',
      name: 'annualFee.currency',
      label: s('terms.currency'),
      choices: choicesOf(Intl.supportedValuesOf('currency')),
      initially: 'CNY',
      quarter: true,
    },
    ...paymentFields(context),
    { kind: 'flag', name: 'signaturesOnly', label: c('signaturesOnly') },
    ...slaFields(context, file),
    { kind: 'heading', name: 'uptime', label: t('clock.availability') },
    {
      kind: 'number',
      name: 'availability.target',
      label: s('terms.availability'),
      placeholder: '99.9',
      optional,
      half,
    },
    {
      kind: 'pick',
      name: 'availability.per',
      label: s('terms.availabilityPer'),
      initially: 'month',
      half,
      choices: choicesOf(periods, (period) => s(`terms.period.${period}`)),
      when: (values) => Boolean(values['availability.target']),
    },
    { kind: 'heading', name: 'handling', label: s('terms.handling') },
    {
      kind: 'number',
      name: 'autoCloseAfterMs',
      label: s('terms.autoClose'),
      codec: scaled(86_400_000),
      half,
    },
    { kind: 'number', name: 'reopenWithinMs', label: s('terms.reopen'), codec: scaled(86_400_000), half },
    {
      kind: 'many',
      name: 'approval.classes',
      label: s('terms.approvalClasses'),
      choices: choicesOf(faultClasses, (one) => t(`category.${one}`)),
      optional,
      half,
    },
    {
      kind: 'many',
      name: 'approval.types',
      label: s('terms.approvalTypes'),
      choices: choicesOf(ticketTypes, (one) => t(`ticketType.${one}`)),
      optional,
      half,
    },
    {
      kind: 'pick',
      name: 'approval.policy',
      label: s('terms.approvalPolicy'),
      hint: s('terms.approvalPolicyHint'),
      choices: choicesOf(policyIds, (id) => t(`policy.${id}`)),
      optional,
    },
    {
      kind: 'rows',
      name: 'counterparts',
      label: s('terms.counterparts'),
      add: s('field.addContact'),
      columns: [
        {
          kind: 'pick',
          name: 'module',
          label: t('common.module'),
          choices: [{ value: '*', label: s('terms.otherModules') }, ...modules],
        },
        { kind: 'entry', of: 'people', name: 'vendor.person', label: s('terms.vendorContact') },
        { kind: 'line', name: 'customer.name', label: s('terms.customerContact') },
        { kind: 'email', name: 'customer.email', label: t('common.email'), optional },
        { kind: 'line', name: 'customer.phone', label: s('field.phone'), optional },
        escalationField(context),
      ],
    },
    ...scheduleFields(context),
    ...noticeFields(context),
    ...serviceFields(context),
    ...creditFields(context),
    ...feeFields(context),
    { kind: 'heading', name: 'untracked', label: c('untracked') },
    otherClausesField(context),
  ];
};
