import type { DriftTicket } from './port.ts';

/** `_id` is `{tenant}/{site}/{product}`. */
export type DriftRow = DriftTicket & { _id: string };
