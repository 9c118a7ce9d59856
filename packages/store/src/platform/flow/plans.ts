import type { Scope } from '@perennial/domain/scope/rules';
import type { mongo } from 'mongoose';
import { canonicalize } from '../../core/canonicalize.ts';
import type { Collections } from '../../core/collections.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../audit/append.ts';
import type { PlanRow } from './plan-row.ts';
import type { PlanText, StoredText } from './port.ts';

export type PlanKind<P> = {
  /** For example `migration`, which is audited as `migration-plan`. */
  type: string;
  collection: mongo.Collection<PlanRow>;
  hashOf: (plan: P) => string;
};

/** @throws Error if the stored plan no longer matches its hash, so that it cannot run. */
const planOf = <P>({ hashOf }: PlanKind<P>, row: PlanRow): StoredText<P> => {
  const { hash, plan: canonical, text, createdAt, by } = row;
  const plan: P = JSON.parse(canonical);
  if (hashOf(plan) !== hash) throw new Error(`the stored plan ${hash} was changed`);
  return { hash, plan, text, createdAt, by };
};

export const readPlan = async <P>(
  kind: PlanKind<P>,
  tenant: string,
  hash: string,
): Promise<StoredText<P> | undefined> => {
  const row = await kind.collection.findOne({ _id: tenantKey(tenant, hash) });
  return row ? planOf(kind, row) : undefined;
};

type Of = { customer?: string | undefined; no: string; at: number; reason?: string };

/** Adds the plan and its event where it is not there yet. @throws Error where the hash is not the plan's. */
export const addPlan = async <P>(
  rows: Collections,
  session: Session,
  kind: PlanKind<P>,
  { tenant, actor, requestId }: Scope,
  { hash, plan, text }: PlanText<P>,
  { customer, no, at, reason }: Of,
): Promise<StoredText<P>> => {
  const _id = tenantKey(tenant, hash);
  const found = await kind.collection.findOne({ _id }, { session });
  if (found) return planOf(kind, found);
  const row: PlanRow = { _id, tenant, hash, plan: canonicalize(plan), text, createdAt: at, by: actor.id };
  const stored = planOf(kind, row);
  await kind.collection.insertOne(row, { session });
  const type = `${kind.type}-plan`;
  await appendAudit(rows, session, [
    {
      tenant,
      ...(customer === undefined ? {} : { customer }),
      stream: `${type}/${hash}`,
      seq: 1,
      at: new Date(at).toISOString(),
      actor: { id: actor.id, kind: actor.kind },
      action: `${type}.stored`,
      ...(reason === undefined ? {} : { reason }),
      record: { type, id: hash, rev: 1, hash },
      changes: [{ path: `/${kind.type}`, old: null, new: no }],
      cause: { requestId },
    },
  ]);
  return stored;
};
