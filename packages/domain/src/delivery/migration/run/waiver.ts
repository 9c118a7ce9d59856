/** What is signed when rows are left out for good: exactly these rows, of this run, for this reason. */
import { createHash } from 'node:crypto';
import { canonicalize } from '../../../platform/signature/canonicalize.ts';
import type { RecordRef } from '../../../platform/signature/rules.ts';
import type { HeldRowName } from '../job/rules.ts';

export type Waiver = { no: string; planHash: string; rows: readonly HeldRowName[]; reason: string };

const placeOf = ({ table, chunk, ordinal }: HeldRowName): string => JSON.stringify([table, chunk, ordinal]);

/** The order of the rows does not matter, nor does a row that is named twice. */
export const waiverRecord = ({ no, planHash, rows, reason }: Waiver): RecordRef => {
  const places = [...new Set(rows.map(placeOf))].sort();
  const hash = createHash('sha256').update(canonicalize({ no, planHash, rows: places, reason }));
  return { type: 'migration-waiver', id: no, version: 1, hash: hash.digest('hex') };
};
