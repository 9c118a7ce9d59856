import { reportInput } from '@perennial/domain/contracts/attainment/schema';
import { metricIds } from '@perennial/domain/contracts/metrics/rules';
import { evidenceOf } from '@perennial/domain/contracts/quarterly-report/evidence';
import { loadQuarterly } from '@perennial/features/contracts/report/quarterly/load';
import { z } from 'zod';
import { procedureFor } from '../trpc.ts';

/** More than anybody reads on a page; the files hold all of them. */
const shown = 500;

const input = reportInput.extend({ figure: z.enum(metricIds) });

/** The records that a figure of a quarterly report was reckoned from, with what each adds to it. */
export const evidence = procedureFor('fee.read')
  .input(input)
  .query(async ({ ctx, input: { figure, ...key } }) => {
    const rows = evidenceOf((await loadQuarterly(ctx.store, ctx.scope, key)).facts, figure);
    return { items: rows.slice(0, shown), total: rows.length };
  });
