/** Fixes that need only a lead's decision. Those that need signatures are listed as approvals. */

import { Card, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useNameOf } from '../../api/directory.ts';
import { useMe } from '../../api/me.ts';
import { type Answers, queries } from '../../api/reporting.ts';
import { useT } from '../../i18n/hooks.ts';
import { SubjectLink } from '../../parts/subject-link.tsx';
import { pendingQuery } from '../approval/index.ts';
import { ClockChip, clockMs } from '../ticket/index.ts';

export const useToDecide = (): Answers['tickets']['due']['items'] => {
  const { can } = useMe();
  const enabled = can('command:approve');
  const { data: tickets } = useQuery({
    ...queries.tickets.due.queryOptions({ state: ['approving'] }),
    enabled,
    refetchInterval: clockMs,
  });
  const { data: approvals } = useQuery({ ...pendingQuery, enabled });
  if (!tickets || !approvals) return [];
  const signed = new Set(approvals.map(({ subject }) => subject.id));
  return tickets.items.filter(({ no }) => !signed.has(no));
};

export const ToDecide = ({ tickets }: { tickets: ReturnType<typeof useToDecide> }) => {
  const t = useT();
  const nameOf = useNameOf();
  return (
    <Stack gap="sm">
      {tickets.map((ticket) => (
        <Card key={ticket.no} withBorder padding="sm" component="article" aria-label={ticket.no}>
          <SubjectLink type="ticket" id={ticket.no} />
          <Text size="sm" fw={500}>
            {ticket.title}
          </Text>
          <Text size="xs" c="dimmed">
            {[t('work.fixToApprove'), nameOf('customers', ticket.customer)].join(' · ')}
          </Text>
          <ClockChip ticket={ticket} />
        </Card>
      ))}
    </Stack>
  );
};
