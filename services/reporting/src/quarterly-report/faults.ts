/** Where faults come from, the most frequent first. */
import type { Share } from '@perennial/domain/metrics/rules';
import type { QuarterlyReport } from '@perennial/domain/quarterly-report/rules';
import { faultName } from '@perennial/i18n/quarterly-report/names';
import type { Block, Section } from '../document/model.ts';
import type { Sayer } from './say.ts';

const pareto = <K extends string>(
  caption: string,
  shares: Share<K>[],
  nameOf: (key: K) => string,
  say: Sayer,
): Block => ({
  kind: 'pareto',
  caption,
  columns: [say.word('count'), say.word('share'), say.word('upTo')],
  bars: shares.map(({ key, count, pct, upTo }) => ({
    ...{ label: nameOf(key), size: count, upTo },
    values: [say.count(count), say.percent(pct), say.percent(upTo)],
  })),
});

export const faultsSection = ({ faults }: QuarterlyReport, say: Sayer): Section => ({
  title: say.word('faults'),
  blocks:
    faults.byModule.length === 0
      ? [{ kind: 'text', text: say.word('noFaults') }]
      : [
          pareto(say.word('byClass'), faults.byClass, (key) => faultName(say.lang, key), say),
          pareto(say.word('byModule'), faults.byModule, (key) => say.name('module', key), say),
        ],
});
