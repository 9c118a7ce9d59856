import type { Opening, OpeningInput } from '@perennial/domain/contracts/opening/schema';

/** `_id` is `{tenant}/{contract}`. */
export type OpeningRow = { _id: string; tenant: string; customer: string; record: Opening };

/** With `needsReason`, a correction without a reason is refused. */
export type OpeningChange = OpeningInput & { needsReason?: boolean };
