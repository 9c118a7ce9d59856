import { notFound } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/hash/text';
import type { Scope } from '@perennial/domain/scope/rules';
import { canonicalText } from '@perennial/domain/signature/canonicalize';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import type { Store } from '../../store.ts';
import { reportOf } from '../rules.ts';
import type { LoadedReport } from './document.ts';

export type AnnualStore = Pick<Store, 'annualReviews' | 'annualReports'>;

/** A review's number, or a contract year's id for the draft as it would be now. */
export const annualInput = z.object({ no: z.string().max(100) });

export const loadAnnual = async (store: AnnualStore, scope: Scope, no: string): Promise<LoadedReport> => {
  const review = await store.annualReviews.get(scope, no);
  if (review) return { review, report: reportOf(review), text: review.text, hash: review.hash };
  const report = await store.annualReports.compose(scope, no);
  if (!report) throw notFound(msg('record.notFound', { id: no }));
  const text = canonicalText(report);
  return { report, text, hash: textHash(text) };
};
