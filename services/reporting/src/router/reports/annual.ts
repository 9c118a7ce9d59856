import { annualDocument } from '@perennial/features/customers/annual-review/report/document';
import { annualInput, loadAnnual } from '@perennial/features/customers/annual-review/report/load';
import { locales } from '@perennial/messages/translate';
import { z } from 'zod';
import { procedureFor } from '../trpc.ts';

/** An annual review as the document that is printed. */
export const annual = procedureFor('fee.read')
  .input(annualInput.extend({ lang: z.enum(locales).default('zh-CN') }))
  .query(async ({ ctx, input }) =>
    annualDocument(await loadAnnual(ctx.store, ctx.scope, input.no), input.lang),
  );
