import { z } from 'zod';
import { arguedFrom } from '../../../billing/fee/rules.ts';
import { registerId } from '../../../customers/register/schema.ts';
import { rule } from '../../../input/rule.ts';
import { duration, positiveMs } from '../duration/schema.ts';

/** Of the annual fee, up or down. `milliPct` is the stored form, in thousandths: exactly one of the two. */
const share = {
  percent: z
    .number()
    .min(-100)
    .max(100)
    .refine((pct) => Number(pct.toFixed(3)) === pct, {
      params: { code: 'decimals' },
      ...rule('contract.threeDecimals'),
    })
    .optional(),
  milliPct: z.int().min(-100_000).max(100_000).optional(),
};
const shareFile = z.strictObject(share);
export type ShareFile = z.infer<typeof shareFile>;

const bandFile = z.strictObject({
  from: z.union([z.number().positive(), duration], rule('contract.bandFrom')).optional(),
  fromMs: positiveMs.optional(),
  ...share,
});
export type BandFile = z.infer<typeof bandFile>;

const name = z.string().trim().min(1).max(100).optional();

export const termFile = z.strictObject({
  id: registerId,
  name,
  nameZh: name,
  /** With `bands`; without both the term is an agreed share. */
  metric: z.enum(arguedFrom).optional(),
  bands: z.array(bandFile).min(1).max(20).optional(),
  ...share,
});
export type TermFile = z.infer<typeof termFile>;

/**
 * How next year's fee follows from the figures of the reports 年费调整: each term moves it by the share of the band that its
 * figure lies in, or by an agreed one, the sum within two limits.
 */
export const feeAdjustmentFile = z.strictObject({
  terms: z.array(termFile).min(1).max(30),
  atLeast: shareFile.optional(),
  atMost: shareFile.optional(),
});
export type FeeAdjustmentFile = z.infer<typeof feeAdjustmentFile>;
