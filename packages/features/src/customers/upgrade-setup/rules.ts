/** The path from a new vendor to its first upgrade, which the console and the CLI both follow. */

import type { ReleaseRef } from '@perennial/domain/delivery/release/rules';
import type { Procedure } from '@perennial/domain/platform/access/rules';

export const signerRoles = ['lead', 'qa', 'customer-owner'] as const;

export const setupSteps = ['customer', ...signerRoles, 'product', 'staging', 'site', 'upgrade'] as const;
export type SetupStep = (typeof setupSteps)[number];

export const permissionFor: Record<SetupStep, Procedure> = {
  'customer': 'register.write',
  'lead': 'person.manage',
  'qa': 'person.manage',
  'customer-owner': 'person.manage',
  'product': 'product.write',
  'staging': 'site-agent.manage',
  'site': 'site-agent.manage',
  'upgrade': 'upgrade.plan',
};

/** A rollback gets only the new release's files, so such a command cannot install the old version. */
export const needsOwnUndo = (install: string): boolean => install.includes('PERENNIAL_ARTEFACTS');

/** Whom to ask for a step that the user may not do. */
export const roleFor = (step: SetupStep): 'administrator' | 'lead' =>
  permissionFor[step] === 'person.manage' ? 'administrator' : 'lead';

type Summary<Item> = {
  counts: Record<'passed' | 'failed' | 'notTried', number>;
  problems: Item[];
  hasUncovered: boolean;
};

/** `problems`: the failures of a site test, and then its warnings. */
export const summarizeTest = <Item extends { id: string; outcome: string }>(
  items: readonly Item[],
): Summary<Item> => {
  // Only a feature's items, such as `upgrade/version`, wait for a signature. Any other item could not reach its subject.
  const outcomeOf = ({ id, outcome }: Item): string =>
    outcome === 'notTried' && !id.includes('/') ? 'failed' : outcome;
  const having = (wanted: string): Item[] => items.filter((item) => outcomeOf(item) === wanted);
  return {
    counts: {
      passed: having('passed').length,
      failed: having('failed').length,
      notTried: having('notTried').length,
    },
    problems: [...having('failed'), ...having('warning')],
    hasUncovered: having('warning').some(({ id }) => id === 'survey'),
  };
};

/** Puts the product first, because a site takes its defaults from the first of its products that has a file. */
export const withInstalled = (
  { installed = [] }: { installed?: ReleaseRef[] },
  entered: ReleaseRef,
): ReleaseRef[] => [entered, ...installed.filter(({ product }) => product !== entered.product)];
