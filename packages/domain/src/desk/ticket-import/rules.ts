import type { Actor } from '../../scope/rules.ts';

/** Cancels the open tickets of a withdrawn import. Like the import, this sends no notifications. */
export const withdrawalActor: Actor = { id: 'perennial/import', kind: 'system', role: 'system' };
