/** What a quarterly report or an annual review says first: on its page, in print, to its signers and in its mail. */
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { isEntered } from '@perennial/domain/contracts/contract/entered';
import { isConclusive } from '@perennial/domain/contracts/coverage/rules';
import type { MetricId } from '@perennial/domain/contracts/metrics/rules';
import { isRepresentative } from '@perennial/domain/contracts/quarterly-report/measured';
import type { Figure, QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import type { Titles, WorkItem } from '@perennial/domain/contracts/work-done/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { highlightMessages } from '@perennial/messages/contracts/highlights';
import { amountText } from '@perennial/messages/format/money';
import type { Locale } from '@perennial/messages/translate';

export type Reported = Pick<QuarterlyReport, 'contract' | 'workDone' | 'unmeasured' | 'feeAdjustment'> & {
  figures: readonly Omit<Figure, 'evidence'>[];
  outages: number | undefined;
  /** In minor units. */
  credited: number;
};

/** `limits` say why figures are missing. A caller that shows `work` must also show `setbacks` and `credits`. */
export type Highlights = Record<'work' | 'setbacks' | 'credits' | 'limits', string[]>;

const namedItems = 3;

export const figureOf = ({ figures }: Pick<Reported, 'figures'>, id: MetricId) =>
  figures.find(({ metric }) => metric === id);

export const reportedQuarter = (report: QuarterlyReport): Reported => ({
  ...report,
  outages: report.prevention?.outages,
  credited: figureOf(report, 'service-credits')?.value ?? 0,
});

const present = (...lines: (string | false | undefined)[]): string[] => lines.flatMap((line) => line || []);

const titleOf = (item: WorkItem, titles: Titles, locale: Locale): string =>
  'ticket' in item ? (titles[item.ticket] ?? item.ticket) : item.title[locale === 'en' ? 'en' : 'zh'];

/** The first few titles of `count` items. */
const named = (items: readonly WorkItem[], count: number, titles: Titles, locale: Locale) => {
  const names = [...new Set(items.map((item) => oneLine(titleOf(item, titles, locale), 60)))].slice(
    0,
    namedItems,
  );
  return { list: names.join(locale === 'en' ? '; ' : '、'), more: count > names.length ? 'yes' : 'no' };
};

/** A report of an earlier release has only the measured tickets. */
export const ticketCounts = (report: Reported): { received: number; resolved: number; imported: number } => ({
  received: report.workDone?.received ?? figureOf(report, 'tickets-opened')?.value ?? 0,
  resolved: report.workDone?.resolved ?? figureOf(report, 'tickets-resolved')?.value ?? 0,
  imported: report.workDone?.imported ?? 0,
});

const workLines = (report: Reported, titles: Titles, locale: Locale): string[] => {
  const t = highlightMessages(locale);
  const { items = [], others = 0 } = report.workDone ?? {};
  const tickets = ticketCounts(report);
  const solved = items.filter((item) => 'ticket' in item && !item.isOpen);
  const delivered = items.filter((item) => 'title' in item);
  const attainment = figureOf(report, 'sla-attainment');
  return present(
    tickets.received + tickets.resolved > 0 &&
      t('tickets', { received: tickets.received, resolved: tickets.resolved }),
    solved.length > 0 && t('solved', named(solved, tickets.resolved, titles, locale)),
    others > 0 && t('others', { ...named(delivered, others, titles, locale), count: others }),
    attainment?.of &&
      isRepresentative(attainment) &&
      t(isEntered(report.contract, 'sla') ? 'targets' : 'ownTargets', attainment.of),
  );
};

const limitLines = (report: Reported, locale: Locale): string[] => {
  const t = highlightMessages(locale);
  const { coverage, recordsFrom: date = '', importedCount = 0 } = report.unmeasured ?? {};
  if (!coverage) return present(importedCount + ticketCounts(report).imported > 0 && t('importedUnmeasured'));
  return present(t('unmeasured', { date }), report.feeAdjustment && !isConclusive(coverage) && t('noRise'));
};

export const highlightsOf = (report: Reported, locale: Locale, titles: Titles = {}): Highlights => {
  const t = highlightMessages(locale);
  const { contract, workDone, unmeasured, outages = 0, credited } = report;
  const { part = 0, whole = 0 } = figureOf(report, 'sla-attainment')?.of ?? {};
  const severe = workDone?.severe ?? unmeasured?.imported.filter(({ level }) => level === 'P1').length ?? 0;
  const listed = workDone?.items.filter(({ isSevere }) => isSevere) ?? [];
  const isOver = listed.length >= severe && listed.every(({ isOpen }) => !isOpen);
  return {
    work: workLines(report, titles, locale),
    setbacks: present(
      part < whole && t(isEntered(contract, 'sla') ? 'breaches' : 'ownBreaches', { count: whole - part }),
      outages > 0 && t('outages', { count: outages }),
      severe > 0 && t('severe', { count: severe, state: isOver ? 'resolved' : 'other' }),
    ),
    credits: present(
      credited !== 0 && t('credits', { amount: amountText(credited, currencyOf(contract), locale) }),
    ),
    limits: limitLines(report, locale),
  };
};

/** The work by title, oldest first. */
export const workTable = (
  { workDone, contract }: Pick<Reported, 'workDone' | 'contract'>,
  locale: Locale,
  titles: Titles = {},
) => {
  const t = highlightMessages(locale);
  const { items = [], unlisted = 0 } = workDone ?? {};
  return {
    title: t('work'),
    headings: [t('date'), t('what'), t('result'), t('record')],
    rows: items
      .toSorted((a, b) => a.at - b.at)
      .map((item) => [
        dateAt(contract.timeZone, item.at),
        present(titleOf(item, titles, locale), item.isSevere && t('isSevere')).join(' · '),
        'ticket' in item ? t(item.isOpen ? 'open' : 'resolved') : t('done'),
        present(
          'ticket' in item && (item.formerNo ?? item.ticket),
          item.origin && t(`origin.${item.origin}`),
        ).join(' · ') || '–',
      ]),
    note: unlisted > 0 ? t('unlisted', { count: unlisted }) : undefined,
  };
};

type Letter = {
  report: string;
  highlights: Highlights;
  url: string;
  vendor: string | undefined;
  more?: string | undefined;
};

export const reportLetter = (
  { report, highlights: { work, setbacks, credits, limits }, url, vendor, more }: Letter,
  locale: Locale,
): string => {
  const t = highlightMessages(locale);
  const body = [...work, ...setbacks, ...credits, ...limits].join('\n');
  return present(
    t('letter.opening', { report }),
    body,
    more,
    t('letter.link', { url }),
    t('letter.closing'),
    vendor,
  ).join('\n\n');
};

/** The listed tickets that were still open at the end of the period. */
export const continuingText = (
  { workDone }: Reported,
  locale: Locale,
  titles: Titles = {},
): string | false => {
  const open = (workDone?.items ?? []).filter(({ isOpen, isClosedSince }) => isOpen && !isClosedSince);
  return open.length > 0 && highlightMessages(locale)('continuing', named(open, open.length, titles, locale));
};
