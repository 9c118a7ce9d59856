import { worseClauses } from '@perennial/domain/contracts/concession/weakened';
import type { ContractDraft } from '@perennial/domain/contracts/contract/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { effectiveAt } from '@perennial/store/contracts/contract/effective';
import type { ContractVersion } from '@perennial/store/contracts/contract/port';
import { everyItem } from '@perennial/store/every-item';
import { z } from 'zod';
import type { NextVersion } from '../../../hooks.ts';
import type { Store } from '../../../store.ts';
import type { Paper } from '../records.ts';
import { papersOf } from './papers.ts';

export const acknowledgement = z.object({
  version: z.int(),
  clauses: z.array(z.string()).describe('Those that may be worse for the customer'),
  state: z.enum(['unacknowledged', 'objected', 'acknowledged']),
  approval: z.string().optional(),
  paper: z
    .string()
    .optional()
    .describe('The signed paper that the vendor attached in place of the owner’s answer'),
  comparedWith: z
    .int()
    .describe('The version before it, not counting unconfirmed ones that it corrected on the same day'),
  isPending: z.boolean().describe('Whether `approval` waits for the owner'),
});
type Acknowledgement = Omit<z.infer<typeof acknowledgement>, 'clauses'> & {
  clauses: NonNullable<ContractVersion['worse']>;
};

/** An approval is also rejected when nobody answers it, which is no objection. */
const stateOf = (
  attempts: readonly ApprovalRecord[],
  papers: readonly Paper[],
): Pick<Acknowledgement, 'state' | 'paper'> => {
  if (attempts.some(({ state }) => state === 'approved')) return { state: 'acknowledged' };
  const objection = attempts
    .flatMap(({ signatures }) => signatures)
    .findLast(({ verdict }) => verdict === 'reject');
  const paper = papers.find(({ openedAt }) => openedAt > (objection?.at ?? 0));
  if (paper) return { state: 'acknowledged', paper: paper.no };
  return { state: objection ? 'objected' : 'unacknowledged' };
};

type Correction = { of: Acknowledgement; clauses: Acknowledgement['clauses']; comparedWith?: number };

/**
 * Undefined unless `next` replaces an unconfirmed amendment from the same day, as after a typing error. If others were
 * entered in between, it must change all of that one's clauses again.
 */
const correctionOf = async (
  store: Store,
  scope: Scope,
  found: readonly Acknowledgement[],
  versions: readonly ContractVersion[],
  next: NextVersion,
): Promise<Correction | undefined> => {
  if (!next.worse || found.every(({ state }) => state === 'acknowledged')) return undefined;
  const draft = next.unsaved ?? (await store.contracts.draft(scope, next.id, next.version));
  if (!draft) return undefined;
  const entered = versions.filter(({ version, carries }) => version < next.version && !carries);
  const previous = entered.findLast(
    ({ effectiveFrom }) =>
      dateAt(draft.timeZone, effectiveFrom) === dateAt(draft.timeZone, next.effectiveFrom),
  );
  const open = found.find(({ version, state }) => version === previous?.version && state !== 'acknowledged');
  if (!previous || !open) return undefined;
  const termsAt = async (newest: number, at: number): Promise<ContractDraft> => {
    const { version = newest } =
      effectiveAt(
        versions.filter((one) => one.version <= newest),
        at,
      ) ?? {};
    return (await store.contracts.draft(scope, next.id, version)) ?? draft;
  };
  const worseThan = (old: ContractDraft): Acknowledgement['clauses'] => worseClauses(old, old, draft);
  const { comparedWith } = open;
  if (previous === entered.at(-1))
    return { of: open, comparedWith, clauses: worseThan(await termsAt(comparedWith, next.effectiveFrom)) };
  const replaced = await termsAt(next.version - 1, next.effectiveFrom);
  const changed = [...worseThan(replaced), ...worseClauses(draft, draft, replaced)];
  return open.clauses.every((clause) => changed.includes(clause))
    ? { of: open, clauses: worseThan(await termsAt(next.version - 1, previous.effectiveFrom - 1)) }
    : undefined;
};

/** The amendments that may be worse for the customer, oldest first. The caller has checked access to the contract. */
export const acknowledgementsOf = async (
  store: Store,
  asker: Scope,
  contract: string,
): Promise<Acknowledgement[]> => {
  const scope = vendorOf(asker);
  const versions = await store.contracts.versions(scope, contract);
  if (!versions.some(({ worse }) => worse?.length)) return [];
  const [approvals, papers] = await Promise.all([
    everyItem((page) => store.approvals.list(scope, { ...page, subject: `amendment/${contract}` })),
    papersOf(store, scope, contract),
  ]);
  const found: Acknowledgement[] = [];
  for (const stored of versions) {
    const { version, worse = [] } = stored;
    const corrected = await correctionOf(store, scope, found, versions, stored);
    if (corrected) found.splice(found.indexOf(corrected.of), 1);
    const { comparedWith = version - 1, clauses = worse } = corrected ?? {};
    if (clauses.length === 0) continue;
    const attempts = approvals
      .filter(({ record }) => record.version === version)
      .sort((a, b) => a.openedAt - b.openedAt);
    const last = attempts.at(-1);
    found.push({
      version,
      comparedWith,
      clauses,
      ...stateOf(
        attempts,
        papers.filter((one) => one.version === version),
      ),
      approval: last?.no,
      isPending: last?.state === 'pending',
    });
  }
  return found;
};

/** The clauses that would await the owner if this version were saved, in case it corrects an earlier one. */
export const correctedClauses = async (
  store: Store,
  asker: Scope,
  next: NextVersion,
): Promise<Acknowledgement['clauses'] | undefined> => {
  const scope = vendorOf(asker);
  const [found, versions] = await Promise.all([
    acknowledgementsOf(store, scope, next.id),
    store.contracts.versions(scope, next.id),
  ]);
  return (await correctionOf(store, scope, found, versions, next))?.clauses;
};
