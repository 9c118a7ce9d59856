import { Badge } from '@mantine/core';
import { useInbox } from './queries.ts';

export const InboxCount = () => {
  const { total = 0, urgent = 0 } = useInbox({ limit: 1 }, 30_000).data ?? {};
  return total > 0 ? (
    <Badge ml="auto" size="sm" variant="light" color={urgent > 0 ? 'red' : 'gray'}>
      {total}
    </Badge>
  ) : null;
};
