/** Names for the ids that a ticket and its events carry. */
import type { NameOf } from '@perennial/i18n/notice';
import { useQuery } from '@tanstack/react-query';
import { useNameOf } from '../../../api/directory.ts';
import { timelineQuery } from '../queries.ts';

/** Undefined for whom nobody knows. A customer reads no register of the vendor's people: the timeline names who works for it. */
export const useNamesOn = (no: string): NameOf => {
  const nameOf = useNameOf();
  const { data: events = [] } = useQuery(timelineQuery(no));
  return (kind, id) => {
    const known = nameOf(kind, id);
    return known === id ? events.find(({ actor }) => actor.id === id)?.actor.name : known;
  };
};
