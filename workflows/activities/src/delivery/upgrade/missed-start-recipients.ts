/** Recipients of a missed-start notification: missing signers and account managers. */

import { chosenSites } from '@perennial/domain/delivery/upgrade/check/check';
import { upgradeGates } from '@perennial/domain/delivery/upgrade/run/phases/rules';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { policies } from '@perennial/domain/platform/approval/policies';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import { upgradeFacts } from '@perennial/store/delivery/site/upgrade-facts';
import { findRecipients } from '@perennial/store/platform/notification/recipients';
import type { UpgradeDeps } from './deps.ts';

export type RecipientDeps = Pick<UpgradeDeps, 'now'> & {
  store: UpgradeDeps['store'] & Pick<Store, 'approvals'>;
};

/** A gate with no pending approval lacks all its signatures. */
const emptyRoles = async (
  { store }: RecipientDeps,
  scope: Scope,
  { terms, approvals }: UpgradeRecord,
): Promise<Set<string>> => {
  const roles = new Set<string>();
  for (const gate of upgradeGates) {
    const policy = terms.policies[gate];
    const last = approvals.findLast((one) => one.gate === gate);
    if (policy === undefined || last?.state === 'approved' || last?.state === 'executing') continue;
    const open = last?.state === 'pending' ? await store.approvals.get(scope, last.no) : undefined;
    for (const { role } of open?.missing ?? policies[policy].seats) roles.add(role);
  }
  return roles;
};

const signers = async (deps: RecipientDeps, scope: Scope, record: UpgradeRecord): Promise<string[]> => {
  const empty = await emptyRoles(deps, scope, record);
  const people = await findRecipients(deps.store, scope, {
    of: [null, record.customer ?? null],
    roles: [...empty],
  });
  return people.map(({ id }) => id);
};

const accountManagers = async (
  { store, now }: RecipientDeps,
  scope: Scope,
  { tenant, planHash }: UpgradeRecord,
): Promise<string[]> => {
  const stored = await store.upgrades.plan(tenant, planHash);
  if (!stored) return [];
  const sites = chosenSites(stored.plan, await upgradeFacts(store, scope, stored.plan, { now: now() }));
  const rows = await Promise.all(sites.map(({ id }) => store.registers.get(scope, 'sites', id)));
  return rows.flatMap((row) => row?.accountManager ?? []);
};

/** Ids of people. */
export const missedStartRecipients = async (
  deps: RecipientDeps,
  record: UpgradeRecord,
): Promise<string[]> => {
  const scope: Scope = { tenant: record.tenant, actor: systemActor, requestId: record.no };
  return [...(await signers(deps, scope, record)), ...(await accountManagers(deps, scope, record))];
};
