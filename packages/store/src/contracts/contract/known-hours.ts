/** By which hours the phases of a customer's migrations and upgrades count. */
import { peopleHours } from '@perennial/domain/contracts/contract/people-hours';
import type { KnownHours } from '@perennial/domain/platform/flow/phase-plan/of-plan';
import type { Scope } from '@perennial/domain/scope/rules';
import type { PlatformStore } from '../../open.ts';

type Sources = Pick<PlatformStore, 'contracts' | 'calendars'>;

/**
 * Those of the contract in force. Where none says anything, or several customers are concerned, the vendor's calendar holds if
 * there is just one, and else the working days of every week.
 */
export const knownHours = async (
  { contracts, calendars }: Sources,
  scope: Scope,
  customer: string | undefined,
  at: number,
  site?: string,
): Promise<KnownHours> => {
  const all = await calendars.list(scope);
  const [only, ...others] = all;
  const contract = customer === undefined ? undefined : await contracts.inForce(scope, customer, at, site);
  return {
    people: peopleHours(
      contract,
      only && others.length === 0 ? { kind: 'calendar', id: only.id, version: only.version } : undefined,
    ),
    versionOf: (calendar) => all.find(({ id }) => id === calendar)?.version,
  };
};
