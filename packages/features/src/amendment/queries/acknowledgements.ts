import type { ApprovalRecord } from '@perennial/domain/approval/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import { z } from 'zod';
import type { Store } from '../../store.ts';

export const acknowledgement = z.object({
  version: z.int(),
  clauses: z.array(z.string()).describe('Those that may be worse for the customer'),
  state: z.enum(['unacknowledged', 'objected', 'acknowledged']),
  approval: z.string().optional(),
  isPending: z.boolean().describe('Whether `approval` waits for the owner'),
});
type Acknowledgement = z.infer<typeof acknowledgement>;

/** An approval is also rejected when nobody answers it, which is no objection. */
const stateOf = (attempts: readonly ApprovalRecord[]): Acknowledgement['state'] => {
  if (attempts.some(({ state }) => state === 'approved')) return 'acknowledged';
  const isObjected = attempts.some(({ signatures }) =>
    signatures.some(({ verdict }) => verdict === 'reject'),
  );
  return isObjected ? 'objected' : 'unacknowledged';
};

/** Oldest first. The caller has checked access to the contract. */
export const acknowledgementsOf = async (
  store: Store,
  asker: Scope,
  contract: string,
): Promise<Acknowledgement[]> => {
  const scope = vendorOf(asker);
  const versions = (await store.contracts.versions(scope, contract)).filter(({ worse }) => worse?.length);
  if (versions.length === 0) return [];
  const approvals = await everyItem((page) =>
    store.approvals.list(scope, { ...page, subject: `amendment/${contract}` }),
  );
  return versions.map(({ version, worse: clauses = [] }) => {
    const attempts = approvals
      .filter(({ record }) => record.version === version)
      .sort((a, b) => a.openedAt - b.openedAt);
    const last = attempts.at(-1);
    return {
      version,
      clauses,
      state: stateOf(attempts),
      approval: last?.no,
      isPending: last?.state === 'pending',
    };
  });
};
