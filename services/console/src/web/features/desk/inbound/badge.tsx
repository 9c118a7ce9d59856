import { Badge } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { summaryQuery } from './queries.ts';

/** The number of waiting messages, for the menu. */
export const TriageCount = () => {
  const { waiting = 0, overdue = 0 } = useQuery(summaryQuery).data ?? {};
  return waiting > 0 ? (
    <Badge ml="auto" size="sm" variant="light" color={overdue > 0 ? 'red' : 'gray'}>
      {waiting}
    </Badge>
  ) : null;
};
