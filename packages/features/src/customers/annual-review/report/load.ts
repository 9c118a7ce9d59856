import { notFound } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import type { Store } from '../../../store.ts';
import { reportOf } from '../rules.ts';
import type { LoadedReport } from './document.ts';

export type AnnualStore = Pick<
  Store,
  'annualReviews' | 'annualReports' | 'quarterlyReports' | 'reportStanding'
>;

/** A review's number, or a contract year's id for the draft as it would be now. */
export const annualInput = z.object({ no: z.string().max(100) });

export const loadAnnual = async (store: AnnualStore, scope: Scope, no: string): Promise<LoadedReport> => {
  const review = await store.annualReviews.get(scope, no);
  const report = review ? reportOf(review) : await store.annualReports.compose(scope, no);
  if (!report) throw notFound(msg('record.notFound', { id: no }));
  const text = review?.text ?? canonicalText(report);
  const titles = await store.quarterlyReports.titles(scope, report);
  return { review, report, text, hash: review?.hash ?? textHash(text), titles };
};
