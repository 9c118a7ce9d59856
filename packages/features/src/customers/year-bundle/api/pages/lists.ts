/** The pages of the records behind a year's totals. */
import { reportedState } from '@perennial/domain/contracts/credit/dispute';
import type { Credit } from '@perennial/domain/contracts/credit/rules';
import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import { yearMessages } from '@perennial/messages/customers/contract-year';
import type { Cell, Section } from '@perennial/report-layout/page/model';
import { failure, tableOr } from '@perennial/report-layout/page/sections';
import type { YearTickets } from '../../../annual-review/queries/port.ts';
import { columnsOf, type Page, type PageFormatter } from './page.ts';

const listSection = ({ t, y }: PageFormatter, titles: string[], rows: Cell[][]): Section => ({
  title: t('evidence'),
  blocks: [tableOr(y('none'), { columns: columnsOf(...titles), rows })],
});

export const ticketsPage = ({ tickets }: YearTickets, fmt: PageFormatter): Page => {
  const { t, y, time, nameOf } = fmt;
  const rows = tickets.map(({ no, title, level, site, module, openedAt, endedAt }): Cell[] => [
    no,
    { text: title, note: `${nameOf('site', site)} · ${nameOf('module', module)}` },
    level,
    time(openedAt),
    time(endedAt),
  ]);
  const titles = [t('ticket'), y('ticketTitle'), t('level'), y('openedAt'), y('endedAt')];
  return { kind: y('tickets'), sections: [{ ...listSection(fmt, titles, rows), lead: y('ticketsLead') }] };
};

export const targetsPage = ({ tickets, targets }: YearTickets, fmt: PageFormatter): Page => {
  const { t, y, time } = fmt;
  const titles = new Map(tickets.map(({ no, title }) => [no, title]));
  const results = { met: t('met'), breached: failure(t('breached')), running: t('clockState.running') };
  const rows = targets.map(({ ticket, level, clock, dueAt, stoppedAt, outcome }): Cell[] => [
    { text: ticket, note: titles.get(ticket) },
    `${level} ${fmt.clock(clock)}`,
    time(dueAt),
    time(stoppedAt),
    results[outcome],
  ]);
  return {
    kind: y('targets'),
    sections: [
      listSection(fmt, [t('ticket'), t('slaTarget'), t('dueAt'), y('stoppedAt'), y('result')], rows),
    ],
  };
};

export const creditsPage = (
  credits: readonly { currency: string; credit: Credit }[],
  fmt: PageFormatter,
): Page => {
  const { t, y, time, nameOf } = fmt;
  const rows = credits.map(({ currency, credit, credit: { evidence, dueAt, amount, guarantee } }): Cell[] => [
    fmt.list(
      evidence.flatMap((one) =>
        one.kind === 'breach'
          ? `${one.site ? nameOf('site', one.site) : one.ticket} ${fmt.clock(one.clock)}`
          : [],
      ),
    ),
    time(dueAt),
    t(`creditState.${reportedState(credit)}`),
    { text: fmt.money(amount, currency), note: guarantee },
  ]);
  return {
    kind: y('credits'),
    sections: [listSection(fmt, [t('basis'), t('dueAt'), t('state'), t('amount')], rows)],
  };
};

export const deliveredPage = (evidence: readonly Evidence[], fmt: PageFormatter): Page => {
  const { t, y, time } = fmt;
  const year = yearMessages(fmt.lang);
  const rows = evidence.map(({ at, service, title, basis, demo }): Cell[] => [
    time(at),
    t(`service.${service}`),
    fmt.localized(title),
    { text: year(`basis.${basis}`), ...(demo && { note: year('demo') }) },
  ]);
  return {
    kind: y('delivered'),
    sections: [listSection(fmt, [t('time'), t('service'), t('record'), t('basis')], rows)],
  };
};
