/** Verifies the hash chain of each of a tenant's streams. Only the log can reveal a truncated stream. */
import { personalValuesError } from '@perennial/domain/platform/audit/personal';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import type { Rows } from '../../core/rows.ts';
import { genesis } from './append.ts';
import { customerOf } from './entry.ts';
import { Finding } from './finding.ts';
import { numberOf } from './place.ts';

type AuditRow = Rows['audit'];
/** The last event read. Its stream may continue on the next page. */
type ChainCursor = { stream: string; seq: number; hash: string };

const pageSize = 500;

/** An unsealed event has no leaf yet, so it is checked against its own stored hash. */
const unsealedEventError = (row: AuditRow): string | undefined => {
  const { _id, tenant, customer, stream, seq, hash, event, personal = [] } = row;
  if (hashOf(event) !== hash) return 'its content was changed';
  const named = `${event.tenant}/${event.stream}/${event.seq}` === _id;
  if (!named || event.tenant !== tenant || event.stream !== stream || event.seq !== seq)
    return 'it stands in another place than it says';
  if (customerOf(event) !== customer) return 'it was given to another customer';
  return personalValuesError(event, personal);
};

/** Reads one snapshot, so that an event being sealed is not mistaken for a forged one. */
const readPage = ({ rows, transact }: StoreContext, tenant: string, after: ChainCursor | undefined) =>
  transact(async (session) => {
    const order = { stream: 1, seq: 1 } as const;
    const same = after
      ? await rows.audit
          .find({ tenant, stream: after.stream, seq: { $gt: after.seq } }, { session })
          .sort({ seq: 1 })
          .limit(pageSize)
          .toArray()
      : [];
    const rest = pageSize - same.length;
    const others =
      rest === 0
        ? []
        : await rows.audit
            .find({ tenant, ...(after ? { stream: { $gt: after.stream } } : {}) }, { session })
            .sort(order)
            .limit(rest)
            .toArray();
    const log = await rows.logs.findOne({ _id: tenant }, { session });
    return { page: [...same, ...others], size: log?.size ?? 0 };
  });

/**
 * Counts unsealed events and those with a leaf index below `size`.
 * @throws Finding at the first violation.
 */
export const verifyChains = async (
  context: StoreContext,
  tenant: string,
  size: number,
): Promise<{ unsealed: number; placed: number }> => {
  let cursor: ChainCursor | undefined;
  let [unsealed, placed] = [0, 0];
  for (;;) {
    const { page, size: now } = await readPage(context, tenant, cursor);
    for (const row of page) {
      if (row.stream !== cursor?.stream) cursor = undefined;
      if (row.seq <= (cursor?.seq ?? 0)) throw new Finding(row._id, 'its number does not follow');
      if (row.unsealed !== undefined) {
        const why = unsealedEventError(row);
        if (why) throw new Finding(row._id, why);
        unsealed += 1;
      } else if (row.place === undefined || numberOf(row.place) >= now)
        throw new Finding(row._id, 'it was put in beside the log');
      else if (numberOf(row.place) < size) placed += 1;
      if (row.event.prev !== (cursor?.hash ?? genesis))
        throw new Finding(row._id, 'it does not continue the event before');
      cursor = { stream: row.stream, seq: row.seq, hash: row.hash };
    }
    if (page.length < pageSize) return { unsealed, placed };
  }
};
