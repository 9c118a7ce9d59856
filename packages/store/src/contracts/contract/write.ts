import type { Contract, ContractDraft } from '@perennial/domain/contracts/contract/schema';
import type { JsonValue } from '@perennial/domain/platform/audit/rules';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { canonicalize } from '../../core/canonicalize.ts';
import type { Collections } from '../../core/collections.ts';
import { hashOf } from '../../core/hash.ts';
import type { Rows } from '../../core/rows.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import type { Entry } from '../../platform/audit/entry.ts';
import { scheduleJob, wakeJobs } from '../../platform/job/write.ts';
import type { NewContract } from './port.ts';
import { queueCover } from './queue-cover.ts';

type ContractRow = Rows['contracts'];

const json = (value: unknown): JsonValue => JSON.parse(JSON.stringify(value ?? null));

export const contractKey = (tenant: string, id: string, version: number): string =>
  `${tenant}/${id}/${version}`;

export const newestContract = async (
  rows: Collections,
  session: Session,
  tenant: string,
  id: string,
): Promise<ContractRow | undefined> =>
  (
    await rows.contracts.find({ tenant, id }, { session }).sort({ version: -1, _id: -1 }).limit(1).toArray()
  )[0];

/** However its keys were ordered or its durations spelled: the same promises, following the same calendars. */
export const sameContract = (
  old: Pick<ContractRow, 'contract' | 'draft'>,
  { contract, draft }: { contract: Omit<Contract, 'version'>; draft: ContractDraft },
): boolean => {
  const { version } = old.contract;
  return (
    canonicalize(old.contract) === canonicalize({ ...contract, version }) &&
    canonicalize(old.draft) === canonicalize(draft)
  );
};

const versionOf = (
  { tenant, actor, requestId }: Scope,
  { contract, draft, effectiveFrom, reason, worse, carries, fileHash }: NewContract,
  old: ContractRow | undefined,
  now: number,
): { row: ContractRow; entry: Entry } => {
  const { id, customer, version } = contract;
  const row: ContractRow = {
    _id: contractKey(tenant, id, version),
    tenant,
    customer,
    id,
    version,
    latest: true,
    contract,
    draft,
    effectiveFrom,
    createdAt: now,
    actor: actor.id,
    ...(reason === undefined ? {} : { reason }),
    ...(worse && { worse }),
    ...(carries && { carries }),
    ...(fileHash && { fileHash }),
  };
  const entry: Entry = {
    tenant,
    customer,
    stream: `contract/${id}`,
    at: new Date(now).toISOString(),
    actor: { id: actor.id, kind: actor.kind },
    action: old ? 'contract.amended' : 'contract.created',
    ...(reason === undefined ? {} : { reason }),
    record: { type: 'contract', id, rev: version, hash: hashOf(contract) },
    changes: [
      { path: '', old: json(old?.contract), new: json(contract) },
      { path: '/effectiveFrom', old: old?.effectiveFrom ?? null, new: effectiveFrom },
    ],
    cause: { requestId },
  };
  return { row, entry };
};

/** Inserts a version after `old`, the newest so far, with its audit event. @throws DomainError where one after the first has no reason */
export const writeContract = async (
  rows: Collections,
  session: Session,
  scope: Scope,
  next: NewContract,
  old: ContractRow | undefined,
  now: number,
): Promise<ContractRow> => {
  const { tenant } = scope;
  const { contract, reason, worse } = next;
  const { id, version } = contract;
  if (old) requireReason(reason, msg('reason.contractExists', { id }));
  if (old) await rows.contracts.updateOne({ _id: old._id }, { $set: { latest: false } }, { session });
  const { row, entry } = versionOf(scope, next, old, now);
  await rows.contracts.insertOne(row, { session });
  if (worse) await scheduleJob(rows, session, 'amendment-notice', { tenant, id: `${id}/${version}` }, 0);
  if (old) await wakeJobs(rows, session, 'renewal', tenant);
  await queueCover(rows, session, tenant, [contract]);
  await appendAudit(rows, session, [entry]);
  return row;
};

/** Inserts new contracts in a fixed number of round trips. If an id is taken, returns it and writes nothing. */
export const writeFirstVersions = async (
  rows: Collections,
  session: Session,
  scope: Scope,
  contracts: NewContract[],
  now: number,
): Promise<string | undefined> => {
  if (contracts.length === 0) return undefined;
  const versions = contracts.map((one) => versionOf(scope, one, undefined, now));
  const taken = await rows.contracts.findOne(
    { _id: { $in: versions.map(({ row }) => row._id) } },
    { session },
  );
  if (taken) return taken.id;
  await queueCover(
    rows,
    session,
    scope.tenant,
    contracts.map(({ contract }) => contract),
  );
  await rows.contracts.insertMany(
    versions.map(({ row }) => row),
    { session },
  );
  await appendAudit(
    rows,
    session,
    versions.map(({ entry }) => entry),
  );
  return undefined;
};
