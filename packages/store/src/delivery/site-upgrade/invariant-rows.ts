/** The rows of an invariant from before the upgrade. They explain a difference; the verdict does not depend on them. */
import type { StoreContext } from '../../core/context.ts';
import type { SiteOf } from './port.ts';
import { siteKey } from './row.ts';

const retentionMs = 90 * 86_400_000;

const invariantKey = ({ tenant, upgrade, site }: SiteOf, id: string): string =>
  `${siteKey(tenant, upgrade, site)}/${id}`;

/** Scope-free. `value` is the measurement that the rows belong to. */
export const invariantRows = ({ rows }: StoreContext) => ({
  async put(of: SiteOf, { id, value }: { id: string; value: string }, text: string): Promise<void> {
    const row = { tenant: of.tenant, value, text, expiresAt: new Date(Date.now() + retentionMs) };
    await rows.invariantRows.replaceOne({ _id: invariantKey(of, id) }, row, { upsert: true });
  },
  async get(of: SiteOf, { id, value }: { id: string; value: string }): Promise<string | undefined> {
    const row = await rows.invariantRows.findOne({ _id: invariantKey(of, id) });
    return row?.value === value ? row.text : undefined;
  },
});

export type InvariantRows = ReturnType<typeof invariantRows>;
