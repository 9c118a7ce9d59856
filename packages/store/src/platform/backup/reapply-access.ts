/**
 * Whoever lost access after the backup must not get it back. For every credential in the backup, the replaced store's audit
 * trail says whether it changed later; a row that is merely missing there may be the damage that the restore is to repair.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Scope } from '@perennial/domain/scope/rules';
import { ObjectId } from 'mongodb';
import type { mongo } from 'mongoose';
import type { StoreContext } from '../../core/context.ts';
import type { Rows } from '../../core/rows.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../audit/append.ts';
import { entryOf } from '../audit/entry.ts';

/** A store, with the collections of the sign-in library. */
export type Side = StoreContext & { collection: (name: string) => mongo.Collection };
export type Sides = { replaced: Side; restored: Side };

/** `action`: of the audit event, such as `key.revoked`. `record`: its stream, such as `key/{id}`. */
export type Reapplied = { tenant: string; record: string; action: string };

type Row = { _id: string; tenant: string };
type Credential = { collection: keyof Rows; type: string; filter: object; idOf: (row: Row) => string };

const credential = <N extends keyof Rows>(
  collection: N,
  type: string,
  idOf: (row: Rows[N]) => string,
  filter: mongo.Filter<Rows[N]> = {},
): Credential => ({ collection, type, filter, idOf: idOf as Credential['idOf'] });

const credentials = [
  credential('keys', 'key', (row) => row.key.id),
  credential('grants', 'grant', (row) => row.grant.id),
  credential('auditGrants', 'audit-grant', (row) => row.grant.id),
  credential('agents', 'site-agent', (row) => row.agent.id),
  credential('links', 'link', (row) => row.id),
  credential('logins', 'login', (row) => row._id),
  credential('passkeys', 'passkey', (row) => row._id),
  credential('identityProviders', 'identity-provider', (row) => row.provider.name),
  credential('secrets', 'secret', (row) => row.name),
  credential('registers', 'webhooks', (row) => row.id, { register: 'webhooks' }),
];

const isDeletion = (action: string): boolean => /\.(removed|deleted|erased)$/.test(action);

const lastEvent = async ({ rows }: Side, tenant: string, stream: string) =>
  (await rows.audit.findOne({ tenant, stream }, { sort: { seq: -1 } }))?.event;

/** Password, second factor and linked identities: as in the replaced store, or gone with the login. */
const copyAccount = async (
  { replaced, restored }: Sides,
  session: Session,
  account: string,
  deleted: boolean,
) => {
  const id = { $in: ObjectId.isValid(account) ? [account, new ObjectId(account)] : [account] };
  const parts: [string, mongo.Document][] = [
    ['authUsers', { _id: id }],
    ['authAccounts', { userId: id }],
    ['authTwoFactors', { userId: id }],
    ['externalIdentities', { account }],
  ];
  if (!deleted && !(await replaced.collection('authUsers').findOne(parts[0]?.[1] ?? {}))) return;
  for (const [name, filter] of parts) {
    const later = deleted ? [] : await replaced.collection(name).find(filter).toArray();
    await restored.collection(name).deleteMany(filter, { session });
    if (later.length > 0) await restored.collection(name).insertMany(later, { session });
  }
};

export const reapplyAccess = async (sides: Sides, scope: Scope): Promise<Reapplied[]> => {
  const { replaced, restored } = sides;
  const { tenant } = scope;
  const reapplied: Reapplied[] = [];
  for (const { collection, type, filter, idOf } of credentials) {
    const rowsOf = (side: Side) => side.rows[collection] as unknown as mongo.Collection<Row>;
    const read = (side: Side) =>
      rowsOf(side)
        .find({ tenant, ...filter })
        .toArray();
    const laterRows = new Map((await read(replaced)).map((row) => [row._id, row]));
    for (const row of await read(restored)) {
      const later = laterRows.get(row._id);
      if (isDeepStrictEqual(row, later)) continue;
      const id = idOf(row);
      const stream = `${type}/${id}`;
      const [event, known] = await Promise.all([
        lastEvent(replaced, tenant, stream),
        lastEvent(restored, tenant, stream),
      ]);
      const isLater =
        event && (!known || event.at > known.at || (event.at === known.at && event.seq > known.seq));
      if (!isLater || (!later && !isDeletion(event.action))) continue;
      const action = !later || event.action.endsWith('.revoked') ? event.action : `${type}.updated`;
      const reason = `Reapplied after a restore; last changed at ${event.at} by ${event.actor.id}`;
      await restored.transact(async (session) => {
        if (later) await rowsOf(restored).replaceOne({ _id: row._id }, later, { session });
        else await rowsOf(restored).deleteOne({ _id: row._id }, { session });
        if (type === 'login') await copyAccount(sides, session, id, !later);
        const noted = { type, id, customer: event.customer, action, at: restored.now(), reason };
        await appendAudit(restored.rows, session, [
          entryOf(scope, { ...noted, rev: event.record.rev, record: later ?? null }),
        ]);
      });
      reapplied.push({ tenant, record: stream, action });
    }
  }
  return reapplied;
};
