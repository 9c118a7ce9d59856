import type { Paging } from '@perennial/domain/paging/rules';

/** `{tenant}/{id}`. It is also the outbox row of its workflow: `queued` until that has seen the end. */
export type PagingRow = Paging & { _id: string; state: 'queued' | 'settled'; dueAt: number; rev: number };
