import type { CheckSet } from '@perennial/domain/probe/rules';

/** `{tenant}/{no}` */
export type CheckSetRow = { _id: string; tenant: string; set: CheckSet };
