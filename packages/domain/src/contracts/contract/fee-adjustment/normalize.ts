import type { FeeBand, FeeFormula, FeeShare, FeeTerm } from '../../../billing/fee/rules.ts';
import { msOf } from '../duration/parse.ts';
import type { BandFile, FeeAdjustmentFile, ShareFile, TermFile } from './schema.ts';

export const shareOf = ({ percent = 0, milliPct = Math.round(percent * 1_000) }: ShareFile): FeeShare => ({
  milliPct,
});

const bandOf = ({ from, fromMs, ...share }: BandFile): FeeBand => ({
  ...(typeof from === 'number' ? { from } : {}),
  ...(typeof from === 'string' ? { fromMs: msOf(from) } : {}),
  ...(fromMs === undefined ? {} : { fromMs }),
  ...shareOf(share),
});

const termOf = ({ metric, bands, percent, milliPct, ...named }: TermFile): FeeTerm =>
  metric && bands
    ? { ...named, metric, bands: bands.map(bandOf) }
    : { ...named, ...shareOf({ percent, milliPct }) };

export const feeFormulaOf = ({ terms, atLeast, atMost }: FeeAdjustmentFile): FeeFormula => ({
  terms: terms.map(termOf),
  ...(atLeast ? { atLeast: shareOf(atLeast) } : {}),
  ...(atMost ? { atMost: shareOf(atMost) } : {}),
});
