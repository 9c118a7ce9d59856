/** URL search parameters of a migration's page. */
import { type HeldRowState, heldRowStates } from '@perennial/domain/delivery/migration/row/rules';
import { textIn } from '../../../parts/search.ts';

export const tabs = ['tables', 'held', 'reconciliation', 'checks', 'coverage'] as const;
export type Tab = (typeof tabs)[number];

export type MigrationSearch = { tab?: Tab; table?: string; held?: HeldRowState };

export const migrationSearch = ({ tab, table, held }: Record<string, unknown>): MigrationSearch => {
  const shown = tabs.find((one) => one === tab);
  const state = heldRowStates.find((one) => one === held);
  return {
    ...(shown ? { tab: shown } : {}),
    ...(state ? { held: state } : {}),
    ...textIn({ table }),
  };
};
