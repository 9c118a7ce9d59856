/** What an amendment changes, clause by clause. */
import { Table } from '@mantine/core';
import type { FieldChange } from '@perennial/client/client';
import { periods, serviceKeys, zeroRules } from '@perennial/domain/entitlement/rules';
import { obligationKinds } from '@perennial/domain/obligation/rules';
import { impacts, urgencies } from '@perennial/domain/ticket/rules';
import { contractTermsMessages } from '@perennial/messages/contract-terms';
import { yearMessages } from '@perennial/messages/contract-year';
import { setupMessages } from '@perennial/messages/setup';
import { useClockName, useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { useMoney } from '../../../parts/money.ts';
import { clauseText } from './clause-text.ts';
import { noticeTargets } from './model.ts';
import { useRecipientName } from './recipients.ts';

const clauses = [
  'title',
  'titleZh',
  'from',
  'to',
  'timeZone',
  'periods',
  'instalments',
  'annualFee',
  'availability',
  'currency',
  'matrix',
  'levels',
  'phases',
  'target',
  'hours',
  'kind',
  'updateEvery',
  'autoCloseAfter',
  'reopenWithin',
  'approval',
  'classes',
  'types',
  'policy',
  'services',
  'included',
  'entitlement',
  'atZero',
  'rate',
  'credits',
  'caps',
  'month',
  'year',
  'amount',
  'counterparts',
  'vendor',
  'customer',
] as const;

const moreClauses = [
  'obligations',
  'owner',
  'escalateTo',
  'escalateAfterDays',
  'remindDaysBefore',
  'every',
  'dates',
  'recovery',
  'rpo',
  'rto',
  'changeNotice',
  'steps',
  'escalation',
  'feeAdjustment',
  'metric',
  'bands',
  'atLeast',
  'atMost',
  ...noticeTargets,
] as const;

/** Path segments that add nothing to the label. */
const silent = ['clocks', 'clauses', 'on', 'schedule', 'terms'];

const isMoney =
  /^\/(annualFee\/amount|services\/[^/]+\/rate|credits\/caps\/\w+|credits\/clauses\/[^/]+\/amount)$/;

/** The members of a new clock that the form does not set. */
const isDetail = /\/clocks\/[^/]+\/(goal|pausesOn|startsOn|warnAtPct)$/;

/** A clause that was added or removed as a whole becomes one line per value. */
const leavesOf = ({ path, old, new: now }: FieldChange): FieldChange[] => {
  const whole = old ?? now;
  if ((old ?? null) !== null && (now ?? null) !== null) return [{ path, old, new: now }];
  if (typeof whole !== 'object' || whole === null || Array.isArray(whole)) return [{ path, old, new: now }];
  // An excluded service is stored with default limits, which do not apply.
  return Object.entries('included' in whole && !whole.included ? { included: false } : whole)
    .flatMap(([key, value]) => leavesOf({ path: `${path}/${key}`, [old ? 'old' : 'new']: value }))
    .filter((leaf) => !isDetail.test(leaf.path));
};

type Props = {
  diff: readonly FieldChange[];
  currency: string;
  feeTerms?: readonly { id: string; name?: string; nameZh?: string }[];
};

export const ContractDiff = ({ diff, currency, feeTerms = [] }: Props) => {
  const [c, y] = [useMessages(contractTermsMessages), useMessages(yearMessages)];
  const context = { c, locale: useLocale(), recipientName: useRecipientName() };
  const t = useT();
  const s = useMessages(setupMessages);
  const clockName = useClockName();
  const money = useMoney();
  const nameOf = (key: string, top: string | undefined): string => {
    const among = <T extends string>(keys: readonly T[], parent = top): T | undefined =>
      parent === top ? keys.find((one) => one === key) : undefined;
    const [service, impact, urgency, clause] = [
      among(serviceKeys, 'services'),
      among(impacts, 'matrix'),
      among(urgencies, 'matrix'),
      among(clauses),
    ];
    if (service) return t(`service.${service}`);
    if (impact) return t(`impact.${impact}`);
    if (urgency) return t(`urgency.${urgency}`);
    const [kind, more] = [among(obligationKinds, 'obligations'), among(moreClauses)];
    if (kind) return y(`kind.${kind}`);
    if (more) return c(more);
    const term = top === 'feeAdjustment' && feeTerms.find(({ id }) => id === key);
    if (term)
      return (context.locale === 'en' ? (term.name ?? term.nameZh) : (term.nameZh ?? term.name)) ?? key;
    return clause ? s(`clause.${clause}`) : clockName(key);
  };
  const labelOf = (path: string): string => {
    const keys = path
      .split('/')
      .slice(1)
      .map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
    return keys
      .filter((key, i) => !silent.includes(key) && (key !== 'levels' || i === 0 || i === keys.length - 1))
      .map((key) => nameOf(key, keys[0]))
      .join(' › ');
  };
  const textOf = (path: string, value: unknown): string => {
    if (value === null || value === undefined) return '–';
    if (typeof value === 'boolean') return s(value ? 'field.yes' : 'field.no');
    const translated = typeof value === 'string' && clauseText(context, path, value);
    if (translated) return translated;
    const rule = path.endsWith('/atZero') && zeroRules.find((one) => one === value);
    if (rule) return t(`zeroRule.${rule}`);
    const [, days, endOfDay] = /^(\d+) working days(, end of day)?$/.exec(String(value)) ?? [];
    if (days) return `${days} · ${s(endOfDay ? 'terms.unit.daysEnd' : 'terms.unit.days')}`;
    const [, amount, unit, per] =
      /^(\d+) (count|days|hours) a (month|quarter|year)$/.exec(String(value)) ?? [];
    const period = periods.find((one) => one === per);
    if (period && (unit === 'count' || unit === 'days' || unit === 'hours'))
      return `${t(`amount.${unit}`, { n: Number(amount) })} · ${s(`terms.period.${period}`)}`;
    if (value === 'unlimited') return t('entitlement.unlimited');
    if (isMoney.test(path) && Number.isInteger(Number(value))) return money(Number(value), currency);
    return typeof value === 'object'
      ? Object.values(value)
          .map((inner) => textOf(Array.isArray(value) ? path : '', inner))
          .join(', ') || '–'
      : String(value);
  };
  return (
    <Table
      fz="sm"
      style={{ overflowWrap: 'anywhere' }}
      data={{
        head: [s('terms.clause'), t('registerImport.old'), t('registerImport.new')],
        body: diff
          .flatMap(leavesOf)
          .map(({ path, old, new: now }) => [labelOf(path), textOf(path, old), textOf(path, now)]),
      }}
    />
  );
};
