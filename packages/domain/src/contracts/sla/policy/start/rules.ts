/** Selects the clocks that start when a ticket is opened. */
import type { ContractTerms } from '../../../contract/rules.ts';
import type { PolicyRef } from '../../rules.ts';
import type { ClockPolicy } from '../rules.ts';

export const policyRefOf = ({ contract, version, phase }: ContractTerms): PolicyRef => ({
  contract,
  version,
  ...(phase === undefined ? {} : { phase }),
});

/** Reply clocks start with a message, group clocks with their group, and attachable clocks manually. */
export const startsWith = ({ goal, startsOn }: ClockPolicy, group: string | undefined): boolean => {
  if (goal === 'next-response') return false;
  return typeof startsOn === 'object' ? startsOn.group === group : startsOn === 'opened';
};
