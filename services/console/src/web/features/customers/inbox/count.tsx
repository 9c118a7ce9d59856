import { Badge } from '@mantine/core';
import { firstItems, useInbox } from './queries.ts';

/** Shares the inbox page's query, so that both agree. */
export const InboxCount = () => {
  const { total = 0, urgent = 0 } = useInbox({ view: 'mine', limit: firstItems }, 30_000).data ?? {};
  return total > 0 ? (
    <Badge ml="auto" size="sm" variant="light" color={urgent > 0 ? 'red' : 'gray'}>
      {total}
    </Badge>
  ) : null;
};
