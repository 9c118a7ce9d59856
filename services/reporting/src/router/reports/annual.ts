import { langParameter } from '@perennial/feature-kit/report/report-file';
import { annualDocument } from '@perennial/features/customers/annual-review/report/document';
import { annualInput, loadAnnual } from '@perennial/features/customers/annual-review/report/load';
import { procedureFor } from '../trpc.ts';

/** An annual review as the document that is printed. */
export const annual = procedureFor('fee.read')
  .input(annualInput.extend({ lang: langParameter }))
  .query(async ({ ctx, input }) =>
    annualDocument(await loadAnnual(ctx.store, ctx.scope, input.no), input.lang),
  );
