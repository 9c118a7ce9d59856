/** The terms of a contract: SLA targets, phases, entitlements, credits, fee adjustment and contacts. */

import { locale, named, t } from '@perennial/cli-kit/language';
import { formatMoney, joined, labelled, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, heading, type Row, table } from '@perennial/cli-kit/output/table';
import type { CreditClause, ServiceHours, SlaTarget } from '@perennial/client/client';
import { bandText, paymentFacts, reminderText } from '@perennial/compose/contract-terms';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { formatDuration as formatTerm } from '@perennial/domain/contracts/contract/duration/format';
import { isEntered } from '@perennial/domain/contracts/contract/entered';
import { serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { levels } from '@perennial/domain/desk/ticket/rules';
import { contractTermsMessages } from '@perennial/messages/contracts/contract-terms';
import { label } from '@perennial/messages/labels';
import { feeBasis, feeShare } from '../report/metrics.ts';
import { feeOf, identityOf, type Terms } from './render.ts';

type Service = NonNullable<NonNullable<Terms['services']>['maintenance']>;

const targetText = ({ ms, workingDays = 0, endOfDay }: SlaTarget): string => {
  if (ms !== undefined) return formatTerm(ms);
  if (workingDays === 0) return contractTermsMessages(locale())('sameDay');
  return endOfDay
    ? t('contract.endOfWorkingDay', { workingDays })
    : t('contract.workingDays', { workingDays });
};

const hoursText = ({ kind, id, version, from, to, tz }: ServiceHours): string => {
  if (kind === 'weekdays') return `${t('contract.weekdays')} ${from}-${to} ${tz}`;
  return kind === 'calendar' ? joined(' v', id, version?.toString()) : kind;
};

/** Every calendar that a contract names, with its version if that is pinned. */
export const calendarsIn = (value: unknown): string[] => {
  if (value === null || typeof value !== 'object') return [];
  if ('kind' in value && value.kind === 'calendar') return [hoursText(value as ServiceHours)];
  return [...new Set(Object.values(value).flatMap(calendarsIn))].sort();
};

const targetRows = (terms: Partial<Terms['levels']>, phase: string): Row[] =>
  levels.flatMap((level) => {
    const { clocks = [], updateEveryMs } = terms[level] ?? {};
    const row = (clock: string, kind: string, target: string, hours: string): Row => ({
      level,
      clock,
      kind,
      target,
      serviceHours: hours,
      phase,
    });
    return [
      ...clocks.map(({ name, kind, target, hours }) =>
        row(named('clock', name), named('clockKind', kind), targetText(target), hoursText(hours)),
      ),
      ...(updateEveryMs === undefined
        ? []
        : [row(heading('updateEvery'), '', formatTerm(updateEveryMs), '')]),
    ];
  });

const phasesTable = ({ phases = [] }: Terms): string => {
  const all = t('contract.all');
  return table(
    phases.map(({ name, nameZh, from, to, modules, tiers }) => ({
      phase: name,
      from,
      to,
      modules: modules === 'all' ? all : modules.join(', '),
      tiers: tiers?.join(', ') || all,
      ...(locale() === 'zh-CN' && { name: nameZh }),
    })),
    ['phase', 'from', 'to'],
  );
};

const perPeriod = (amount: string, period: 'year' | 'quarter' | 'month' = 'year'): string =>
  `${amount} / ${t(`contract.per.${period}`)}`;

const entitlementText = ({ included, entitlement: { unit, amount, per }, exempt = [] }: Service): string => {
  if (!included) return t('contract.notIncluded');
  if (unit === 'unlimited') return t('contract.unit.unlimited');
  const limit = perPeriod(`${amount} ${t(`contract.unit.${unit}`)}`, per);
  return exempt.length === 0 ? limit : t('contract.exempt', { limit, exempt: exempt.join(', ') });
};

const servicesTable = (services: NonNullable<Terms['services']>, currency: string): string =>
  table(
    serviceKeys.flatMap((id) => {
      const service = services[id];
      if (!service) return [];
      return {
        id,
        service: label(locale(), 'service', id),
        entitlement: entitlementText(service),
        whenUsedUp:
          (!service.included || service.entitlement.unit !== 'unlimited') &&
          named('zeroRule', service.atZero),
        overageRate: formatMoney(service.rate, currency),
      };
    }),
  );

const creditAmountText = (
  { fixed, milliPct = 0, period = 'year' }: CreditClause['amount'],
  currency: string,
): string =>
  fixed === undefined
    ? t('contract.shareOfFee', { percent: milliPct / 1000, period })
    : formatMoney(fixed, currency);

export const baseText = ({ amount, bands = [] }: CreditClause, currency: string): string =>
  joined(
    '; ',
    amount.fixed !== 0 && creditAmountText(amount, currency),
    ...bands.map((band) => bandText(band, { currency, locale: locale() })),
  );

export const overrunText = ({ perOverrun }: CreditClause, currency: string): string => {
  if (!perOverrun) return '';
  const text = `${creditAmountText(perOverrun.amount, currency)} / ${formatTerm(perOverrun.everyMs)}`;
  return perOverrun.time ? `${text} (${contractTermsMessages(locale())('time.wall')})` : text;
};

const clausesTable = (clauses: CreditClause[], currency: string): string =>
  table(
    clauses.map((clause) => ({
      clause: clause.id,
      appliesTo: joined(
        ', ',
        clause.on.levels?.join(' '),
        clause.on.clocks?.map((one) => named('clock', one)).join(' '),
        clause.on.modules?.join(' '),
      ),
      amount: baseText(clause, currency),
      perOverrun: overrunText(clause, currency),
      alternative: clause.alternative?.note,
    })),
  );

const feeTable = ({ terms, atLeast, atMost }: NonNullable<Terms['feeAdjustment']>): string => {
  const row = (feeTerm: string, metric: string, adjustment: string): Row => ({ feeTerm, metric, adjustment });
  const feeBandText = ({
    from,
    fromMs,
    milliPct,
  }: {
    from?: number;
    fromMs?: number;
    milliPct: number;
  }): string => {
    const start = fromMs === undefined ? from : formatTerm(fromMs);
    return labelled(start !== undefined && `≥ ${start}`, feeShare(milliPct));
  };
  return table([
    ...terms.map(({ id, metric, bands, milliPct }) =>
      row(id, feeBasis(metric), bands?.map(feeBandText).join(', ') || feeShare(milliPct)),
    ),
    ...(atLeast ? [row(t('contract.atLeast'), '', feeShare(atLeast.milliPct))] : []),
    ...(atMost ? [row(t('contract.atMost'), '', feeShare(atMost.milliPct))] : []),
  ]);
};

const contactsTable = ({ counterparts = [] }: Terms): string =>
  table(
    counterparts.map(({ module, vendor, customer, escalation }) => ({
      module,
      vendorContact: vendor.person,
      customerContact: joined(' ', customer.name, customer.email, customer.phone),
      escalation: escalation
        .map(({ afterMs, to }) => `${formatTerm(afterMs)} ${to.person ?? named('role', to.role)}`)
        .join(', '),
    })),
  );

const untrackedTable = ({ otherClauses = [] }: Terms): string =>
  table(
    otherClauses.map(({ title, text, reminder }) => ({
      untrackedClause: title,
      reminder: reminder && reminderText(reminder, locale()),
      wording: text,
    })),
  );

export const contractSheet = (contract: Terms): string => {
  const { approval, credits, services, feeAdjustment, phases = [] } = contract;
  const currency = currencyOf(contract);
  const cap = (period: 'month' | 'year') =>
    credits?.caps[period] !== undefined && perPeriod(formatMoney(credits.caps[period], currency), period);
  const percentCap = (period: 'month' | 'year') => {
    const percent = credits?.caps[`${period}Percent`];
    return percent !== undefined && perPeriod(t('contract.shareOfFee', { percent, period }), period);
  };
  return paragraphs(
    facts({
      ...identityOf(contract),
      sites: contract.sites?.join(', '),
      from: contract.from,
      to: contract.to,
      timeZone: contract.timeZone,
      annualFee: feeOf(contract),
      availability: contract.availability && `${contract.availability.target} %`,
      autoClose: formatTerm(contract.autoCloseAfterMs),
      reopenWithin: formatTerm(contract.reopenWithinMs),
      fixesNeedingApproval: joined(
        ', ',
        ...approval.classes.map((one) => named('category', one)),
        ...approval.types.map((one) => named('ticketType', one)),
      ),
      creditCaps: joined(', ', cap('month'), percentCap('month'), cap('year'), percentCap('year')),
      calendars: calendarsIn(contract).join(', '),
    }),
    paymentFacts(contract, locale())
      .map(([name, value]) => labelled(name, value))
      .join('\n'),
    !isEntered(contract, 'sla') && contractTermsMessages(locale())('noSla'),
    table([
      ...targetRows(contract.levels, t('contract.basePhase')),
      ...phases.flatMap((phase) => targetRows(phase.levels, phase.name)),
    ]),
    phasesTable(contract),
    !isEntered(contract, 'services') && contractTermsMessages(locale())('noServices'),
    services && servicesTable(services, currency),
    credits && clausesTable(credits.clauses, currency),
    feeAdjustment && feeTable(feeAdjustment),
    contactsTable(contract),
    untrackedTable(contract),
  );
};
