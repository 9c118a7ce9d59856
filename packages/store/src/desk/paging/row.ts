import type { Paging } from '@perennial/domain/desk/paging/rules';

/** `{tenant}/{id}`. It is `queued` until its workflow has seen the end. */
export type PagingRow = Paging & { _id: string; state: 'queued' | 'settled'; dueAt: number; rev: number };
