/** URL search parameters of the reports page. */
import { textIn } from '../../../parts/search.ts';

export type ReportsSearch = { contract?: string; period?: string; figure?: string; by?: string };

export const reportsSearch = ({ contract, period, figure, by }: Record<string, unknown>): ReportsSearch =>
  textIn({ contract, period, figure, by });
