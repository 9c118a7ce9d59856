/** Reads and writes the rows of segments. They never change, so each process caches them. */

import type { Collections } from '../../core/collections.ts';
import { bytesOf } from '../archive-index/row.ts';
import type { SegmentRef } from './row.ts';
import type { Table } from './table.ts';

/** A merge has deleted the segment since the list was read. */
export class SegmentGone extends Error {}

const tableBucket = -1;
const cachedBucketBytes = 64 * 2 ** 20;
const cachedTenants = 32;

type Named = Pick<SegmentRef, 'id' | 'rev'>;

export const bucketId = (tenant: string, { id }: Pick<Named, 'id'>, bucket: number): string =>
  `${tenant}/${id}/${bucket}`;

export const segmentRows = ({ searchSegments }: Collections) => {
  const read = async (ids: string[]): Promise<Map<string, Buffer>> => {
    if (ids.length === 0) return new Map();
    const found = await searchSegments
      .find({ _id: { $in: ids } }, { projection: { data: 1 }, batchSize: ids.length + 1 })
      .toArray();
    if (found.length < ids.length) throw new SegmentGone('a segment of the search index is missing');
    // Copied, because the driver's buffer is a view of the whole response.
    return new Map(found.map(({ _id, data }) => [_id, Buffer.from(bytesOf(data))]));
  };

  const write = async (tenant: string, segment: Named, first: number, buckets: Buffer[]): Promise<void> => {
    const { rev } = segment;
    await searchSegments.insertMany(
      buckets.map((data, i) => ({
        _id: bucketId(tenant, segment, first + i),
        tenant,
        rev,
        bucket: first + i,
        data,
      })),
    );
  };

  const tablesByTenant = new Map<string, Map<string, Table>>();
  const buckets = new Map<string, Buffer>();
  let bucketBytes = 0;
  const costOf = (bucket: Buffer): number => bucket.length + 200;

  return {
    read,
    write,
    writeTable: (tenant: string, segment: Named, table: Table): Promise<void> =>
      write(tenant, segment, tableBucket, [Buffer.from(JSON.stringify(table))]),

    /** The tables of all of a tenant's segments, in their order. */
    async tables(tenant: string, segments: readonly SegmentRef[]): Promise<Table[]> {
      const known = tablesByTenant.get(tenant);
      const ids = segments.map((segment) => bucketId(tenant, segment, tableBucket));
      const loaded = await read(ids.filter((id) => !known?.has(id)));
      const tables = new Map(
        ids.map((id): [string, Table] => [id, known?.get(id) ?? JSON.parse(String(loaded.get(id)))]),
      );
      tablesByTenant.delete(tenant);
      tablesByTenant.set(tenant, tables);
      for (const oldest of [...tablesByTenant.keys()].slice(0, -cachedTenants)) tablesByTenant.delete(oldest);
      return [...tables.values()];
    },

    /** As `read`, through an LRU cache. */
    async cached(wanted: string[]): Promise<Map<string, Buffer>> {
      const ids = [...new Set(wanted)];
      const found = new Map<string, Buffer>();
      for (const id of ids) {
        const bucket = buckets.get(id);
        if (bucket) found.set(id, bucket);
      }
      for (const [id, bucket] of await read(ids.filter((id) => !found.has(id)))) found.set(id, bucket);
      for (const [id, bucket] of found) {
        if (!buckets.delete(id)) bucketBytes += costOf(bucket);
        buckets.set(id, bucket);
      }
      for (const [id, bucket] of buckets) {
        if (bucketBytes <= cachedBucketBytes) break;
        buckets.delete(id);
        bucketBytes -= costOf(bucket);
      }
      return found;
    },
  };
};

export type SegmentRows = ReturnType<typeof segmentRows>;
