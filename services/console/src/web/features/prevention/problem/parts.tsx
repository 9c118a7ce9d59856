import { Badge } from '@mantine/core';
import type { ProblemSummary } from '@perennial/client/client';
import { problemMessages } from '@perennial/features/prevention/problem/messages';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import type { Codec } from '../../../parts/form/fields.ts';

const colors = {
  proposed: 'orange',
  investigating: 'blue',
  resolved: 'violet',
  closed: 'teal',
  dismissed: 'gray',
};

export const ProblemState = ({ state }: Pick<ProblemSummary, 'state'>) => (
  <Badge variant="light" color={colors[state]} miw="max-content">
    {useMessages(problemMessages)(`state.${state}`)}
  </Badge>
);

export const useProblemsOf = (no: string): ProblemSummary[] =>
  useQuery({
    queryKey: ['problems', 'of', no],
    queryFn: ({ signal }) => api.get('/v1/tickets/{no}/problems', { params: { no }, signal }),
    enabled: useMe().can('problem.read'),
  }).data?.items ?? [];

export const ticketNumbers: Codec = {
  read: String,
  write: (text) =>
    text
      .toUpperCase()
      .split(/[\s,，、]+/)
      .filter(Boolean),
};
