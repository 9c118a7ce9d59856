/** Reads a contract as it was over time. */

import { type FeeStep, feeOver } from '@perennial/domain/billing/fee/earned';
import type { Contract, ContractDraft } from '@perennial/domain/contracts/contract/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import { effectiveAt, newestAt, withTermOf } from './effective.ts';
import type { Proposed } from './port.ts';
import type { ContractRepository } from './repository.ts';

/** A version, and the instant from which it is in force. It ends where the next one starts. */
export type VersionInForce = { since: number; contract: Contract };

type StoredVersion = { version: number; effectiveFrom: number; contract: Contract | undefined };

/** Oldest first. A version that was replaced from its first instant is left out. */
export const historyFrom = (versions: readonly StoredVersion[]): VersionInForce[] => {
  const effective = versions
    .filter((one) => effectiveAt(versions, one.effectiveFrom) === one)
    .toSorted((a, b) => a.effectiveFrom - b.effectiveFrom);
  const history: VersionInForce[] = [];
  for (const { contract, effectiveFrom } of effective) {
    const newest = history.find((one) => one.contract.version === newestAt(versions, effectiveFrom)?.version);
    if (contract) history.push({ since: effectiveFrom, contract: withTermOf(newest?.contract, contract) });
  }
  return history;
};

export const historyOf = async (
  contracts: Pick<ContractRepository, 'versions' | 'get'>,
  scope: Scope,
  id: string,
  proposed: readonly Proposed[] = [],
): Promise<VersionInForce[]> => {
  const versions = await contracts.versions(scope, id);
  const stored = await Promise.all(
    versions.map(async (one) => ({ ...one, contract: await contracts.get(scope, id, one.version) })),
  );
  return historyFrom([...stored, ...proposed.map((one) => ({ ...one, version: one.contract.version }))]);
};

/** The version that takes effect last. It is not the newest if that was back-dated to before another amendment. */
export const latestTerms = async (
  contracts: ContractRepository,
  scope: Scope,
  newest: Contract,
): Promise<Contract> =>
  newest.version < 3 ? newest : ((await historyOf(contracts, scope, newest.id)).at(-1)?.contract ?? newest);

/** A version as it was written, with the term that it has now. */
export const draftOf = async (
  contracts: ContractRepository,
  scope: Scope,
  { version, ...contract }: Contract,
): Promise<ContractDraft> => ({
  ...((await contracts.draft(scope, contract.id, version)) ?? contract),
  from: contract.from,
  to: contract.to,
});

/** The first version also covers the time before it took effect. */
export const inForceAt = (history: readonly VersionInForce[], at: number): Contract | undefined =>
  (history.findLast(({ since }) => since <= at) ?? history[0])?.contract;

/** A new fee applies to the whole day on which it takes effect. */
const feeStepsOf = (history: readonly VersionInForce[]): FeeStep[] =>
  history.map(({ since, contract }, i) => ({
    from: i === 0 ? contract.from : dateAt(contract.timeZone, since),
    annual: contract.annualFee?.amount ?? 0,
  }));

/** What these days cost, without tax. A year's instalments add up to it. */
export const feeFor = (history: readonly VersionInForce[], days: DateRange): number => {
  const term = history.at(-1)?.contract;
  return term ? feeOver(term, feeStepsOf(history), days) : 0;
};

/** The clauses that were in force at `at`, with the term as `latest` has it: an early end shortens past years too. */
export const termsAt = (history: readonly VersionInForce[], latest: Contract, at: number): Contract => ({
  ...(inForceAt(history, at) ?? latest),
  from: latest.from,
  to: latest.to,
});

/** The clauses that hold at `now`, with the term as it will end. */
export const currentTerms = async (
  contracts: ContractRepository,
  scope: Scope,
  newest: Contract,
  now: number,
): Promise<Contract> => {
  const history = newest.version === 1 ? [] : await historyOf(contracts, scope, newest.id);
  return termsAt(history, history.at(-1)?.contract ?? newest, now);
};
