/** The parts that the quarterly report and the annual review lead with. */
import { coverageText } from '@perennial/compose/coverage';
import {
  figureOf,
  type Reported,
  ticketCounts,
  workTable,
} from '@perennial/compose/quarterly-report/highlights';
import { isEntered } from '@perennial/domain/contracts/contract/entered';
import { metrics } from '@perennial/domain/contracts/metrics/dictionary';
import type { MetricId } from '@perennial/domain/contracts/metrics/rules';
import { isRepresentative } from '@perennial/domain/contracts/quarterly-report/measured';
import type { Titles } from '@perennial/domain/contracts/work-done/rules';
import { highlightMessages } from '@perennial/messages/contracts/highlights';
import type { PrintedDocument, Section } from '../page/model.ts';
import type { Formatter } from './format.ts';

const shares = [14, 52, 12, 22];

export const workSections = (report: Reported, { lang }: Formatter, titles?: Titles): Section[] => {
  const { title, headings, rows, note } = workTable(report, lang, titles);
  const columns = headings.map((heading, i) => ({ title: heading, share: shares[i] }));
  return rows.length === 0 ? [] : [{ title, lead: note, blocks: [{ kind: 'table', columns, rows }] }];
};

/** The work done, and those of the `wanted` metrics that were measured. */
export const headlineFigures = (
  report: Reported,
  wanted: readonly MetricId[],
  fmt: Formatter,
): PrintedDocument['figures'] => {
  const h = highlightMessages(fmt.lang);
  const counts = { ...ticketCounts(report), others: report.workDone?.others ?? 0 };
  const work = (['received', 'resolved', 'others'] as const)
    .filter((name) => counts[name] > 0)
    .map((name) => ({ value: fmt.count(counts[name]), label: h(`figure.${name}`) }));
  const measured = wanted.flatMap((id) => {
    const figure = figureOf(report, id);
    if (!figure || figure.value === null || !isRepresentative(figure)) return [];
    const { value, of, coverage } = figure;
    const isOwn = id === 'sla-attainment' && !isEntered(report.contract, 'sla');
    const label = [
      isOwn ? h('figure.ownTargets') : fmt.localized(metrics[id].name),
      of && `${of.part}/${of.whole}`,
      coverage && coverageText(coverage, fmt.lang),
    ];
    return { value: fmt.value(metrics[id].unit, value), label: label.filter(Boolean).join(' · ') };
  });
  return [...work, ...measured];
};

export const hasContent = ({ blocks }: Section): boolean =>
  blocks.some((block) => !(block.kind === 'text' && block.empty));
