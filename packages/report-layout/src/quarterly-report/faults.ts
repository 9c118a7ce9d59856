/** Where faults and tickets come from, the most frequent first. */

import type { Share } from '@perennial/domain/contracts/metrics/rules';
import type { QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import type { Block, Section } from '../page/model.ts';
import { emptyText } from '../page/sections.ts';
import type { Formatter } from './format.ts';

const pareto = <K extends string>(
  caption: string,
  shares: Share<K>[],
  nameOf: (key: K) => string,
  fmt: Formatter,
): Block => ({
  kind: 'pareto',
  caption,
  columns: [fmt.t('count'), fmt.t('share'), fmt.t('cumulative')],
  bars: shares.map(({ key, count, pct, upTo }) => ({
    label: nameOf(key),
    size: count,
    upTo,
    values: [fmt.count(count), fmt.percent(pct), fmt.percent(upTo)],
  })),
});

export const channelsSection = ({ byChannel }: QuarterlyReport, fmt: Formatter): Section | undefined =>
  byChannel && {
    title: fmt.t('channels'),
    blocks: [pareto(fmt.t('byChannel'), byChannel, (key) => fmt.t(`channel.${key}`), fmt)],
  };

export const faultsSection = ({ faults }: QuarterlyReport, fmt: Formatter): Section => ({
  title: fmt.t('faults'),
  blocks:
    faults.byModule.length === 0
      ? [emptyText(fmt.none(fmt.t('noFaults')))]
      : [
          pareto(fmt.t('byClass'), faults.byClass, (key) => fmt.t(`category.${key}`), fmt),
          pareto(fmt.t('byModule'), faults.byModule, (key) => fmt.name('module', key), fmt),
        ],
});
