/** URL search parameters of the upgrades page. */
import { type UpgradeState, upgradeStates } from '@perennial/domain/delivery/upgrade/run/rules';
import { textIn } from '../../../parts/search.ts';

export const fleetTabs = ['upgrades', 'versions', 'windows', 'notices'] as const;
export type FleetTab = (typeof fleetTabs)[number];

export type UpgradesSearch = { state?: UpgradeState; tab?: FleetTab; site?: string };

export const upgradesSearch = ({ tab, state, ...rest }: Record<string, unknown>): UpgradesSearch => {
  const known = fleetTabs.find((one) => one === tab);
  const isIn = upgradeStates.find((one) => one === state);
  return {
    ...(known ? { tab: known } : {}),
    ...(isIn ? { state: isIn } : {}),
    ...textIn({ site: rest.site }),
  };
};
