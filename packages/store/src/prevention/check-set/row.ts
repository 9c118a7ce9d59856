import type { CheckSet } from '@perennial/domain/prevention/probe/rules';

/** `{tenant}/{no}` */
export type CheckSetRow = { _id: string; tenant: string; set: CheckSet };
