/** Re-encrypts everything in the store that the master key protects. */
import type { mongo } from 'mongoose';
import type { Collections } from '../../core/collections.ts';
import { sealKeyBinding } from '../audit/seal-key.ts';
import { type Binding, opens, type Purpose, wrapper } from '../secret/wrap.ts';
import type { MasterKeyRing } from './ring.ts';

/** `unreadable`: values that no key of the ring decrypts. They are left as they are. */
export type Rewrapped = { count: number; unreadable: string[] };

/** Returns the value under the active key: the same string if it already is, undefined if no key decrypts it. */
export const rewrapValue = (ring: MasterKeyRing, binding: Binding, wrapped: string): string | undefined => {
  if (opens(ring.active, binding, wrapped)) return wrapped;
  const { wrap, unwrap } = wrapper(ring);
  return opens(ring, binding, wrapped) ? wrap(binding, unwrap(binding, wrapped)) : undefined;
};

type Field = { path: string; id: string; wrapped: string | undefined };

/** Safe while the services write, and safe to repeat. It is complete when a run counts nothing. */
export const rewrapStore = async (rows: Collections, ring: MasterKeyRing): Promise<Rewrapped> => {
  const result: Rewrapped = { count: 0, unreadable: [] };
  const inCollection =
    <Row extends { _id: string; tenant: string }>(
      collection: mongo.Collection<Row>,
      fieldsOf: (row: Row) => Field[],
      filter: mongo.Filter<Row> = {},
    ) =>
    async (purpose: Purpose): Promise<void> => {
      for await (const row of collection.find<Row>(filter))
        for (const { path, id, wrapped } of fieldsOf(row)) {
          if (wrapped === undefined) continue;
          const next = rewrapValue(ring, { purpose, tenant: row.tenant, id }, wrapped);
          if (next === undefined) result.unreadable.push(`${purpose} ${row._id}`);
          if (next === undefined || next === wrapped) continue;
          // Matches nothing if a service has replaced the value meanwhile.
          const unchanged = { _id: row._id, [path]: wrapped } as mongo.Filter<Row>;
          const update: mongo.Document = { $set: { [path]: next } };
          await collection.updateOne(unchanged, update);
          result.count += 1;
        }
    };
  // A new purpose does not compile until it is listed. The two in `storeInfo` are rewritten when a rotation ends.
  type Listed = Exclude<Purpose, 'key-check' | 'retired-key'>;
  const sweeps: Record<Listed, (purpose: Purpose) => Promise<void>> = {
    'data-key': inCollection(rows.dataKeys, ({ _id, wrapped }) => [{ path: 'wrapped', id: _id, wrapped }]),
    'signing-key': inCollection(rows.sealKeys, ({ tenant, box }) => [
      { path: 'box', id: sealKeyBinding(tenant).id, wrapped: box },
    ]),
    'secret': inCollection(rows.secrets, ({ name, wrapped }) => [{ path: 'wrapped', id: name, wrapped }]),
    'agent-key': inCollection(rows.agents, ({ agent, wrapped }) => [
      { path: 'wrapped', id: agent.id, wrapped },
    ]),
    'channel': inCollection(rows.channels, ({ channel, wrapped }) => [
      { path: 'wrapped', id: channel.id, wrapped },
    ]),
    'migration-job': inCollection(rows.migrationJobs, (row) =>
      (['question', 'answer'] as const).map((path) => ({
        path,
        id: `${row._id}/${path}`,
        wrapped: row[path],
      })),
    ),
    'webhook-secret': inCollection(
      rows.registers,
      ({ id, sealed }) => [
        { path: 'sealed.wrapped', id, wrapped: sealed?.wrapped },
        ...(sealed?.earlier ?? []).map(({ wrapped }, index) => ({
          path: `sealed.earlier.${index}.wrapped`,
          id,
          wrapped,
        })),
      ],
      { sealed: { $exists: true } },
    ),
  };
  for (const purpose of Object.keys(sweeps) as Listed[]) await sweeps[purpose](purpose);
  return result;
};
