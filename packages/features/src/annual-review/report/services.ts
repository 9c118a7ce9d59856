/** What was promised and delivered, and its evidence. */

import { yearMessages } from '@perennial/messages/contract-year';
import { label } from '@perennial/messages/labels';
import { openingMessages } from '@perennial/messages/opening';
import type { Block, Cell } from '@perennial/report-layout/page/model';
import { emptyText } from '@perennial/report-layout/page/sections';
import type { ServiceLine } from '../rules.ts';
import type { AnnualFormatter, SectionOf } from './context.ts';

const titleOf = ({ service }: ServiceLine, i: number, { lang }: AnnualFormatter): string =>
  `${i + 1}. ${label(lang, 'service', service)}`;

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

export const servicesSection: SectionOf = ({ services }, fmt) => {
  const [{ a, t }, y] = [fmt, yearMessages(fmt.lang)];
  const rows = services.map((line, i): Cell[] => {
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
      included === undefined ? '–' : { text: amount(used), ...(note && { note }) },
      obligationsOf(line, fmt),
      count === 0 ? { text: a('noEvidence'), tone: 'open' } : a('evidenceCount', { count }),
    ];
  });
  const columns = [
    { title: t('service'), share: 30 },
    { title: y('promised') },
    { title: y('used') },
    { title: a('obligations'), share: 28 },
    { title: y('evidence') },
  ];
  return { title: a('services'), lead: a('servicesLead'), blocks: [{ kind: 'table', columns, rows }] };
};

export const evidenceSection: SectionOf = ({ services }, fmt) => {
  const [{ a, t }, y] = [fmt, yearMessages(fmt.lang)];
  const blocks = services.flatMap((line, i): Block[] => {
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
  const without = services
    .filter(({ evidence }) => evidence.length === 0)
    .map(({ service }) => label(fmt.lang, 'service', service));
  if (blocks.length === 0) blocks.push(emptyText(a('noEvidence')));
  else if (without.length > 0) blocks.push(emptyText(a('withoutEvidence', { names: fmt.list(without) })));
  return { title: a('evidenceTitle'), appendix: true, blocks };
};
