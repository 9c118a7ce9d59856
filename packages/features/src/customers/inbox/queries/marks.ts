/** Snoozes and dismissals change only what one person's inbox shows, so they are not audited. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '@perennial/store/core/context';
import { maxSnoozeDays, mentionDays } from '../rules.ts';

/** Without `until`, the item is dismissed. */
type Mark = { at: number; until?: number };

const keptMs = (Math.max(maxSnoozeDays, mentionDays) + 1) * dayMs;

export const inboxMarks = ({ rows }: StoreContext) => ({
  async of({ tenant, actor }: Scope): Promise<Map<string, Mark>> {
    const found = await rows.inboxMarks.find({ tenant, person: actor.id }).toArray();
    return new Map(found.map((row) => [row.key, row]));
  },
  async put({ tenant, actor: { id: person } }: Scope, key: string, mark: Mark): Promise<void> {
    const row = { tenant, person, key, ...mark, expiresAt: new Date(Date.now() + keptMs) };
    await rows.inboxMarks.replaceOne({ _id: `${tenant}/${person}/${key}` }, row, { upsert: true });
  },
});

export type InboxMarks = ReturnType<typeof inboxMarks>;
