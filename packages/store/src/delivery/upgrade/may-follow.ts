import { copiedSite } from '@perennial/domain/delivery/upgrade/rehearsal/rules';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { wasSigned } from '@perennial/domain/delivery/upgrade/run/was-signed';
import type { StoreContext } from '../../core/context.ts';
import { siteKey } from '../site-upgrade/row.ts';

/** The customer's owner has allowed a scratch rehearsal of this plan at the site, and it has not ended. */
const mayCopy = ({ phase, outcome, terms, approvals }: UpgradeRecord, hash: string, site: string): boolean =>
  phase === 'rehearsal' &&
  outcome === undefined &&
  copiedSite(terms.rehearsal) === site &&
  approvals.some(
    ({ gate, state, planHash }) => gate === 'scratch' && state === 'executing' && planHash === hash,
  );

/** Scope-free. Whether a site may be worked on by this plan: it is signed, or the site is where it is rehearsed. */
export const mayFollow =
  ({ rows }: StoreContext) =>
  async (tenant: string, hash: string, site: string): Promise<boolean> => {
    const asked = await rows.upgrades.find({ tenant, 'record.approvals.planHash': hash }).toArray();
    if (asked.some(({ record }) => wasSigned(record, hash))) return true;
    if (asked.some(({ record }) => mayCopy(record, hash, site))) return true;
    // The rehearsal comes before the signatures.
    const open = await rows.upgrades.find({ tenant, open: true }).toArray();
    const keys = open.map(({ record: { no } }) => siteKey(tenant, no, site));
    const own = await rows.siteUpgrades.find({ _id: { $in: keys } }).toArray();
    return own.some(({ wave, record }) => wave === 0 && record.planHash === hash);
  };
