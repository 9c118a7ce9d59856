/** Business totals of the old and the new system, side by side. */

import type { MigrationReport, TotalLine } from '@perennial/domain/delivery/migration/report/rules';
import { groupedDigits, isZeroText } from '@perennial/domain/delivery/migration/value/amount';
import { evidenceIn } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import { inLocale } from '@perennial/messages/translate';
import type { Block, Cell, Section } from '../page/model.ts';
import type { Formatter } from './format.ts';

const amounts = ({ source, target, difference }: TotalLine): Cell[] => [
  groupedDigits(source),
  groupedDigits(target),
  isZeroText(difference) ? difference : { text: groupedDigits(difference), tone: 'bad' },
];

const blocksOf = (total: NonNullable<MigrationReport['totals']>[number], fmt: Formatter): Block[] => {
  const { rows, groups, sum, verdict, at } = total;
  const blocks: Block[] = [
    { kind: 'heading', text: `${inLocale(total, fmt.lang)} · ${fmt.name('verdict', verdict)}` },
    { kind: 'text', text: `${fmt.at(at)} · ${findingIn(fmt.lang, evidenceIn(total))}` },
  ];
  if (sum === undefined) return blocks;
  const figures = (['totalSource', 'totalTarget', 'totalDifference'] as const).map(
    (code) => ({ title: fmt.t(code), align: 'end', share: 20 }) as const,
  );
  blocks.push({
    kind: 'table',
    columns: [{ title: fmt.t('totalGroup'), share: 40 }, ...figures],
    rows: rows
      .filter(({ group }) => group.length > 0)
      .map((row) => [row.group.map((value) => value ?? '–').join(' / '), ...amounts(row)]),
    total: [fmt.t('total'), ...amounts(sum)],
  });
  if (rows.length < groups)
    blocks.push({ kind: 'text', text: fmt.t('totalShortened', { listed: rows.length, groups }) });
  return blocks;
};

export const totalsSections = (
  { totals = [], reconciliation }: MigrationReport,
  fmt: Formatter,
): Section[] => {
  // The reconciliation's table has those without groups, and its document has the breakdowns.
  const blocks = totals
    .filter(({ rows, groupedBy }) => reconciliation?.load !== 'load' || (rows.length > 0 && !groupedBy))
    .flatMap((total) => blocksOf(total, fmt));
  return blocks.length === 0 ? [] : [{ title: fmt.t('totals'), lead: fmt.t('totalsLead'), blocks }];
};
