import { findRecord } from '@perennial/feature-kit/record/read-routes';
import { loadLetterhead } from '@perennial/feature-kit/report/letterhead';
import { numberedQuery } from '@perennial/feature-kit/report/report-file';
import { printablePack } from '@perennial/features/quality/revalidation/queries/pack';
import { packDocument } from '@perennial/features/quality/revalidation/report/document';
import { procedureFor } from '../trpc.ts';

/** A revalidation pack as the document that is printed. */
export const revalidation = procedureFor('revalidation.read')
  .input(numberedQuery)
  .query(async ({ ctx: { store, scope }, input: { no, lang } }) => {
    const record = await findRecord(store.revalidations, scope, no);
    const letterhead = await loadLetterhead(store, { ...scope, customer: record.customer }, lang);
    return packDocument(await printablePack(store, record), lang, letterhead);
  });
