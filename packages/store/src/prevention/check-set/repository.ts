import type { Site } from '@perennial/domain/customers/register/schema';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { textHash } from '@perennial/domain/platform/hash/text';
import { contentOf } from '@perennial/domain/prevention/probe/check-set';
import type { CheckSet, CheckSetContent } from '@perennial/domain/prevention/probe/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';

export type CheckSetWithApproval = CheckSet & { approval?: Pick<ApprovalRecord, 'no' | 'state'> };

export const checkSetSubject = 'checkset';

export const checkSetRepository = ({ rows, transact, now }: StoreContext) => {
  /** Anybody on the staff can request an approval, so only one of the customer's owner for this hash counts. */
  const withApproval = async (set: CheckSet): Promise<CheckSetWithApproval> => {
    const found = await rows.approvals
      .find({ tenant: set.tenant, subject: `${checkSetSubject}/${set.no}` })
      .toArray();
    const approval = found
      .map(({ record }) => record)
      .filter(
        ({ record, policy, customer }) =>
          record.hash === set.hash && policy.id === 'customer' && customer === set.customer,
      )
      .toSorted((a, b) => b.attempt - a.attempt)[0];
    return approval ? { ...set, approval: { no: approval.no, state: approval.state } } : set;
  };
  const ofSite = (tenant: string, site: string) =>
    rows.checkSets.find({ tenant, 'set.site': site }).sort({ 'set.version': -1 });
  return {
    /** Stores the text as the site's next version, unless the newest one has it already. */
    propose: (
      scope: Scope,
      { id: site, customer }: Pick<Site, 'id' | 'customer'>,
      text: string,
    ): Promise<CheckSet> =>
      transact(async (session) => {
        const { tenant } = scope;
        const newest = (
          await rows.checkSets.findOne({ tenant, 'set.site': site }, { session, sort: { 'set.version': -1 } })
        )?.set;
        if (newest?.text === text && newest.customer === customer) return newest;
        const no = `CS-${1_001 + (await rows.checkSets.countDocuments({ tenant }, { session }))}`;
        const version = (newest?.version ?? 0) + 1;
        const set = { tenant, customer, no, site, version, text, hash: textHash(text), createdAt: now() };
        await rows.checkSets.insertOne({ _id: `${tenant}/${no}`, tenant, set }, { session });
        const changes = [{ path: '/hash', old: null, new: set.hash }];
        const noted = {
          type: 'check-set',
          id: no,
          customer,
          action: 'check-set.proposed',
          at: now(),
          record: set,
          changes,
        };
        await appendAudit(rows, session, [entryOf(scope, noted)]);
        return set;
      }),
    async get({ tenant, customer }: Scope, no: string): Promise<CheckSetWithApproval | undefined> {
      const set = (await rows.checkSets.findOne({ _id: `${tenant}/${no}` }))?.set;
      return set && (customer ?? set.customer) === set.customer ? withApproval(set) : undefined;
    },
    /** The newest first. */
    async versions(
      { tenant, customer }: Pick<Scope, 'tenant' | 'customer'>,
      site: string,
    ): Promise<CheckSetWithApproval[]> {
      const sets = (await ofSite(tenant, site).limit(50).toArray()).map(({ set }) => set);
      return Promise.all(sets.filter((set) => (customer ?? set.customer) === set.customer).map(withApproval));
    },
    /** The newest version whose approval is in force. */
    async signed(
      tenant: string,
      site: string,
    ): Promise<(CheckSet & { content: CheckSetContent }) | undefined> {
      const { customer } = (await rows.registers.findOne({ tenant, register: 'sites', id: site })) ?? {};
      for (const { set } of await ofSite(tenant, site).toArray()) {
        const state = set.customer === customer ? (await withApproval(set)).approval?.state : undefined;
        if (state === 'approved' || state === 'executing') return { ...set, content: contentOf(set) };
      }
      return undefined;
    },
  };
};
