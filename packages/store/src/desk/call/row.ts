import type { Call } from '@perennial/domain/desk/call/rules';

/** `{tenant}/{id}` */
export type CallRow = { _id: string; tenant: string; call: Call; expiresAt: Date };
