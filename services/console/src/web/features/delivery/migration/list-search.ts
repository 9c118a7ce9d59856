/** URL search parameters of the migrations list. */
import { type RunState, runStates } from '@perennial/domain/delivery/migration/run/rules';
import { textIn } from '../../../parts/search.ts';

export type MigrationsSearch = { state?: RunState; customer?: string };

export const migrationsSearch = ({ state, customer }: Record<string, unknown>): MigrationsSearch => {
  const known = runStates.find((one) => one === state);
  return { ...(known ? { state: known } : {}), ...textIn({ customer }) };
};
