import type { Scope } from '@perennial/domain/scope/rules';
import type { Collections } from '@perennial/store/core/collections';
import type { Session } from '@perennial/store/core/transaction';

/** Scheduled work is never refused, so it reserves nothing and draws when it ends. */
export const isScheduled = ({ actor }: Scope): boolean => actor.kind === 'system';

/** Two requests for one site conflict on this row, so that the second one finds the record of the first. */
export const lockSite = async (
  { counters }: Collections,
  session: Session,
  { tenant, site }: { tenant: string; site: string },
): Promise<void> => {
  const _id = `${tenant}/protection/${site}/opened`;
  await counters.updateOne({ _id }, { $inc: { value: 1 } }, { session, upsert: true });
};
