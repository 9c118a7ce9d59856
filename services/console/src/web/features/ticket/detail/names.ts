/** Names for the ids that a ticket and its events carry. */
import type { NameOf } from '@perennial/i18n/notice';
import { useQuery } from '@tanstack/react-query';
import { useNameOf } from '../../../api/directory.ts';
import { timelineQuery } from '../queries.ts';

/**
 * Returns undefined for an unknown id. Customers cannot read the vendor's people, so names also come from the
 * timeline.
 */
export const useNamesOn = (no: string): NameOf => {
  const nameOf = useNameOf();
  const { data: events = [] } = useQuery(timelineQuery(no));
  return (kind, id) => {
    const known = nameOf(kind, id);
    return known === id ? events.find(({ actor }) => actor.id === id)?.actor.name : known;
  };
};
