import { metrics as dictionary } from '@perennial/domain/contracts/metrics/dictionary';
import { metricIds } from '@perennial/domain/contracts/metrics/rules';
import { procedureFor } from '../trpc.ts';

/** What each figure means, in the order of reports. */
export const metrics = procedureFor('report.read').query(() =>
  metricIds.map((id) => ({ id, ...dictionary[id] })),
);
