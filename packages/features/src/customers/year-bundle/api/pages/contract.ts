/** The terms of one contract version that concern the customer. */

import { creditText, paymentFacts } from '@perennial/compose/contract-terms';
import type { FeeShare } from '@perennial/domain/billing/fee/rules';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { msOf } from '@perennial/domain/contracts/contract/duration/parse';
import { isEntered } from '@perennial/domain/contracts/contract/entered';
import type { Contract, LevelTerms } from '@perennial/domain/contracts/contract/rules';
import { capFor } from '@perennial/domain/contracts/credit/amount';
import { type ServiceClause, serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { metrics } from '@perennial/domain/contracts/metrics/dictionary';
import { levels } from '@perennial/domain/desk/ticket/rules';
import { contractTermsMessages } from '@perennial/messages/contracts/contract-terms';
import { yearMessages } from '@perennial/messages/customers/contract-year';
import { formatDuration } from '@perennial/messages/format/duration';
import type { Block, Cell, Section } from '@perennial/report-layout/page/model';
import { tableOr } from '@perennial/report-layout/page/sections';
import { untrackedSections } from '@perennial/report-layout/quarterly-report/untracked';
import { annualMessages } from '../../../annual-review/messages.ts';
import { columnsOf, type Page, type PageFormatter } from './page.ts';

type SectionOf = (contract: Contract, fmt: PageFormatter) => Section;
type Policy = LevelTerms['clocks'][number];

const targetText = ({ target }: Policy, { y, lang }: PageFormatter): string => {
  if ('ms' in target) return formatDuration(target.ms, lang);
  if (target.workingDays === 0) return contractTermsMessages(lang)('sameDay');
  const days = y('contract.workingDays', { count: target.workingDays });
  return target.endOfDay ? y('contract.endOfDay', { days }) : days;
};

const hoursText = ({ hours }: Policy, { y }: PageFormatter): string => {
  if (hours.kind === 'weekdays') return y('contract.weekdays', hours);
  return y(hours.kind === '24x7' ? 'contract.always' : 'contract.calendar');
};

const slaSection: SectionOf = (contract, fmt) => {
  const { t, y, l, nameOf } = fmt;
  if (!isEntered(contract, 'sla'))
    return {
      title: t('slaTarget'),
      blocks: [{ kind: 'text', text: contractTermsMessages(fmt.lang)('noSla') }],
    };
  const table = (terms: Partial<Contract['levels']>): Block =>
    tableOr(y('contract.notAgreed'), {
      columns: columnsOf(t('level'), t('slaTarget'), y('contract.target'), y('contract.hours')),
      rows: levels.flatMap((level) =>
        (terms[level]?.clocks ?? [])
          .filter(({ kind }) => kind === 'sla')
          .map((policy) => [level, fmt.clock(policy.name), targetText(policy, fmt), hoursText(policy, fmt)]),
      ),
    });
  const phases = (contract.phases ?? []).flatMap((phase): Block[] => {
    const { name, nameZh = name, from, to, modules, tiers = [] } = phase;
    const covered =
      modules === 'all' ? y('contract.all') : fmt.list(modules.map((id) => nameOf('module', id)));
    const scope = [
      l('period.range', { from, to }),
      l('labelled', { label: t('module'), text: covered }),
      ...tiers.map((tier) => y('contract.tier', { tier })),
    ];
    return [
      { kind: 'heading', text: fmt.localized({ zh: nameZh, en: name }) },
      { kind: 'text', text: scope.join(' · ') },
      table(phase.levels),
    ];
  });
  return { title: t('slaTarget'), blocks: [table(contract.levels), ...phases] };
};

const servicesSection: SectionOf = (contract, { t, y, lang, money }) => {
  const year = yearMessages(lang);
  const limitOf = ({ included, entitlement }: ServiceClause): string => {
    if (!included) return year('excluded');
    if (entitlement.unit === 'unlimited') return t('unlimited');
    const { amount: value, unit, per } = entitlement;
    return `${year('amount', { value, unit })} · ${y('contract.per', { per })}`;
  };
  const rows = serviceKeys.flatMap((service): Cell[][] => {
    const clause = contract.services?.[service];
    if (!clause) return [];
    const { included, entitlement, atZero, rate, note } = clause;
    return [
      [
        { text: t(`service.${service}`), note },
        limitOf(clause),
        included && entitlement.unit === 'unlimited' ? '–' : t(`zeroRule.${atZero}`),
        rate === undefined ? '–' : money(rate, currencyOf(contract)),
      ],
    ];
  });
  const columns = columnsOf(t('service'), t('limit'), y('contract.beyond'), t('unitPrice'));
  const none = isEntered(contract, 'services') ? t('noUse') : contractTermsMessages(lang)('noServices');
  return { title: t('service'), blocks: [tableOr(none, { columns, rows })] };
};

const creditsSection: SectionOf = (contract, fmt) => {
  const { t, y, lang, nameOf } = fmt;
  const rows = (contract.credits?.clauses ?? []).map(({ on, alternative, ...clause }): Cell[] => {
    const { levels: covered = [], clocks = [], modules = [] } = on;
    return [
      fmt.list([...covered, ...clocks.map(fmt.clock), ...modules.map((id) => nameOf('module', id))]) ||
        y('contract.all'),
      creditText(clause, { currency: currencyOf(contract), locale: lang }),
      alternative?.note ?? '–',
    ];
  });
  const caps = (['month', 'year'] as const).flatMap((per): Block[] => {
    const fixed = capFor(contract.credits?.caps ?? {}, per, contract.annualFee?.amount);
    if (fixed === Infinity) return [];
    const amount = fmt.money(fixed, currencyOf(contract));
    return [{ kind: 'text', text: y('contract.cap', { amount, per: y('contract.per', { per }) }) }];
  });
  const columns = columnsOf(y('contract.appliesTo'), t('amount'), y('contract.alternative'));
  return { title: t('credits'), blocks: [tableOr(y('contract.notAgreed'), { columns, rows }), ...caps] };
};

const feeSection: SectionOf = ({ feeAdjustment }, { t, y, lang, localized, value }) => {
  const c = contractTermsMessages(lang);
  const { terms = [], atLeast, atMost } = feeAdjustment ?? {};
  const shareOf = ({ milliPct }: FeeShare): string => `${milliPct > 0 ? '+' : ''}${milliPct / 1_000} %`;
  const rows = terms.map((term): Cell[] => {
    if (!('metric' in term)) return [t('feeAgreed'), shareOf(term)];
    const { name, unit } = metrics[term.metric];
    const bands = term.bands.map((band) => {
      const [from, share] = [band.fromMs ?? band.from, shareOf(band)];
      if (from === undefined) return c('diff.lowestBand', { share });
      return c('diff.band', { from: unit === 'percent' ? `${from} %` : value(unit, from), share });
    });
    return [localized(name), bands.join(' · ')];
  });
  if (atLeast) rows.push([t('feeLimits'), `${t('feeAtLeast')} ${shareOf(atLeast)}`]);
  if (atMost) rows.push([t('feeLimits'), `${t('feeAtMost')} ${shareOf(atMost)}`]);
  return {
    title: c('feeAdjustment'),
    blocks: [tableOr(y('contract.notAgreed'), { columns: columnsOf(t('feeTerm'), t('feeEffect')), rows })],
  };
};

const counterpartsSection: SectionOf = ({ counterparts = [] }, { t, lang, nameOf }) => {
  const a = annualMessages(lang);
  const rows = counterparts.map(({ module, vendor, customer }) => [
    module === '*' ? a('allModules') : nameOf('module', module),
    nameOf('person', vendor.person),
    customer.name,
  ]);
  return {
    title: a('counterparts'),
    blocks: [
      tableOr(a('noCounterparts'), { columns: columnsOf(t('module'), a('vendor'), t('customer')), rows }),
    ],
  };
};

export const contractPage = (contract: Contract, effectiveFrom: number, fmt: PageFormatter): Page => {
  const { from, to, annualFee, sites, otherClauses, availability, recovery } = contract;
  const { t, y, l, lang } = fmt;
  const c = contractTermsMessages(lang);
  const facts: [string, Cell][] = [
    [y('contract.term'), l('period.range', { from, to })],
    [y('contract.effectiveFrom'), fmt.time(effectiveFrom)],
    [t('fee'), annualFee ? fmt.money(annualFee.amount, annualFee.currency) : t('noFee')],
    ...paymentFacts(contract.paymentSchedule ? contract : { instalments: 'year', ...contract }, lang),
  ];
  if (sites) facts.push([c('sites'), fmt.list(sites.map((id) => fmt.nameOf('site', id)))]);
  if (availability)
    facts.push([
      y('total.availability'),
      c('diff.availability', { target: availability.target, per: availability.per }),
    ]);
  if (recovery)
    for (const name of ['rpo', 'rto'] as const)
      facts.push([c(name), formatDuration(msOf(recovery[name]), lang)]);
  const sections = [slaSection, servicesSection, creditsSection, feeSection, counterpartsSection];
  return {
    kind: y('contract.kind'),
    title: fmt.contract(contract),
    facts,
    sections: [
      ...sections.map((section) => section(contract, fmt)),
      ...untrackedSections({ untracked: otherClauses }, fmt),
    ],
  };
};
