import { personalValuesError } from '@perennial/domain/platform/audit/personal';
import { tileWidth } from '@perennial/domain/platform/audit/tiles';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import type { Rows } from '../../core/rows.ts';
import { genesis } from './append.ts';
import { numberOf } from './place.ts';

type AuditRow = Rows['audit'];

const eventError = (
  { seq, event, hash, personal = [] }: AuditRow,
  before: AuditRow | undefined,
): string | undefined => {
  if (seq <= (before?.seq ?? 0) || event.seq !== seq) return 'the number does not follow';
  if (event.prev !== (before?.hash ?? genesis)) return 'it does not continue the event before';
  if (hashOf(event) !== hash) return 'its content was changed';
  return personalValuesError(event, personal);
};

/** Whether the log has a leaf for an event after the stream's last row. */
const wasTruncated = async (
  { rows }: StoreContext,
  tenant: string,
  stream: string,
  last: AuditRow | undefined,
): Promise<boolean> => {
  const from = last?.place === undefined ? 0 : Math.floor(numberOf(last.place) / tileWidth);
  const id = `${tenant}/${stream}/${(last?.seq ?? 0) + 1}`;
  return (await rows.tiles.findOne({ tenant, 'index': { $gte: from }, 'entries.id': id })) !== null;
};

/** Verifies one stream's hash chain and that it was not truncated. */
export const verifyStream =
  (context: StoreContext) =>
  async (tenant: string, stream: string): Promise<{ events: number; brokenAt?: number; why?: string }> => {
    const found = await context.rows.audit.find({ tenant, stream }).sort({ seq: 1, _id: 1 }).toArray();
    const events = found.length;
    for (const [i, row] of found.entries()) {
      const why = eventError(row, found[i - 1]);
      if (why) return { events, brokenAt: row.seq, why };
    }
    const last = found.at(-1);
    return (await wasTruncated(context, tenant, stream, last))
      ? { events, brokenAt: (last?.seq ?? 0) + 1, why: 'the stream ends before its last event' }
      : { events };
  };
