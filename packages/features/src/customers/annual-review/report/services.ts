/** What was promised and delivered, and its evidence. */

import { openingMessages } from '@perennial/messages/contracts/opening';
import { yearMessages } from '@perennial/messages/customers/contract-year';
import { label } from '@perennial/messages/labels';
import type { Block, Cell } from '@perennial/report-layout/page/model';
import type { AnnualReport, ServiceLine } from '../rules.ts';
import type { AnnualFormatter, SectionOf } from './context.ts';

const titleOf = ({ service }: ServiceLine, i: number, { lang }: AnnualFormatter): string =>
  `${i + 1}. ${label(lang, 'service', service)}`;

/** Leaves out what was neither sold, used nor owed. */
const soldServices = (services: readonly ServiceLine[]): ServiceLine[] =>
  services.filter(({ included, used, obligations }) => included || used > 0 || obligations.length > 0);

/** The list of work already has the imported tickets, so their monthly records become one. */
const servicesOf = ({ services, workDone }: AnnualReport, { a }: AnnualFormatter): ServiceLine[] =>
  services.map((line) => {
    const monthly = line.evidence.filter(({ id }) => id.startsWith('earlier-tickets/'));
    if (!workDone || monthly.length < 2) return line;
    const text = a('importedTickets');
    const evidence = line.evidence.flatMap((one) => {
      if (one === monthly.at(-1)) return { ...one, title: { zh: text, en: text } };
      return monthly.includes(one) ? [] : one;
    });
    return { ...line, evidence, evidenceCount: line.evidenceCount - monthly.length + 1 };
  });

const obligationsOf = ({ obligations: owed }: ServiceLine, { a, lang }: AnnualFormatter): Cell => {
  const y = yearMessages(lang);
  const untracked = owed.filter(({ state }) => state === 'untracked').length;
  if (owed.length === 0) return '–';
  const done = owed.filter(({ state }) => state === 'done').length;
  const flawed = owed.filter(({ state, late }) => late || state === 'overdue' || state === 'missed');
  const notes = [
    ...Map.groupBy(
      flawed,
      ({ kind, state }) => `${y(`kind.${kind}`)} · ${y(`state.${state === 'done' ? 'late' : state}`)}`,
    ),
  ];
  return {
    text:
      untracked === 0
        ? a('obligationsDone', { done, all: owed.length })
        : a('obligationsUntracked', { done, all: owed.length, untracked }),
    tone: flawed.some(({ state }) => state !== 'done') ? 'bad' : done === owed.length ? 'good' : 'open',
    ...(notes.length > 0 && { note: notes.map(([text, some]) => `${text} × ${some.length}`).join('; ') }),
  };
};

export const servicesSection: SectionOf = (report, fmt) => {
  const [services, received] = [servicesOf(report, fmt), report.workDone?.received];
  // Imported tickets draw on no allowance.
  const undrawn = ({ service }: ServiceLine): string =>
    service === 'desk' && received ? fmt.a('ticketCount', { count: received }) : '–';
  const [{ a, t }, y] = [fmt, yearMessages(fmt.lang)];
  const rows = soldServices(services).map((line, i): Cell[] => {
    const { included, unit, promised, used, billed, entered = 0, evidenceCount: count } = line;
    const amount = (n: number): string =>
      y('amount', { value: Math.round(n * 100) / 100, unit: unit ?? 'count' });
    const limit = promised === undefined ? y('unlimited') : amount(promised);
    const note = [
      billed > 0 && `${t('billed')} ${amount(billed)}`,
      entered > 0 && openingMessages(fmt.lang)('includes', { amount: amount(entered) }),
    ]
      .filter(Boolean)
      .join(' · ');
    return [
      titleOf(line, i, fmt),
      included === undefined ? y('notCounted') : included ? limit : y('excluded'),
      included === undefined || (used === 0 && promised === undefined)
        ? undrawn(line)
        : { text: amount(used), ...(note && { note }) },
      obligationsOf(line, fmt),
      count === 0 ? '–' : a('evidenceCount', { count }),
    ];
  });
  const columns = [
    { title: t('service'), share: 30 },
    { title: y('promised') },
    { title: y('used') },
    { title: a('obligations'), share: 28 },
    { title: y('evidence') },
  ];
  return {
    title: a('services'),
    lead: a('servicesLead'),
    blocks: rows.length === 0 ? [] : [{ kind: 'table', columns, rows }],
  };
};

export const evidenceSection: SectionOf = (report, fmt) => {
  const [services, { workDone }] = [servicesOf(report, fmt), report];
  const [{ a, t }, y] = [fmt, yearMessages(fmt.lang)];
  // The list of work has what was delivered beyond the contract's services.
  const blocks = (workDone ? soldServices(services) : services).flatMap((line, i): Block[] => {
    const { evidence, evidenceCount } = line;
    const heading: Block = { kind: 'heading', text: titleOf(line, i, fmt) };
    if (evidence.length === 0) return [];
    const count = evidenceCount - evidence.length;
    return [
      heading,
      {
        kind: 'table',
        ...(count > 0 && { caption: a('evidenceOmitted', { count }) }),
        columns: [{ title: a('date'), share: 14 }, { title: t('record') }, { title: t('basis'), share: 24 }],
        rows: evidence.map(({ at, title, link, basis, demo }) => [
          fmt.date(at),
          { text: fmt.localized(title), link },
          demo ? `${y(`basis.${basis}`)} · ${y('demo')}` : y(`basis.${basis}`),
        ]),
      },
    ];
  });
  return { title: a('evidenceTitle'), appendix: true, blocks };
};
