/** Where people of a customer begin: what waits for them, and what becomes of what they have reported. */
import { Button, Grid, Stack, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { queries } from '../../api/reporting.ts';
import { pageNames } from '../../app/pages.ts';
import { PageTitle } from '../../parts/page-title.tsx';
import { Empty, Failed, Loading } from '../../parts/state.tsx';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { Inbox } from '../approval/inbox.tsx';
import { useMe } from '../identity/me.ts';
import { useLiveTickets } from '../ticket/live.ts';
import { TicketTable } from '../ticket/table.tsx';
import { Answers } from './awaiting-reply.tsx';

const said = words({
  report: ['报告问题或提出需求', 'Report a problem or ask for something'],
  yours: ['需要您处理', 'Waits for you'],
  approvals: ['待您签署', 'To be signed by you'],
  open: ['处理中的工单', 'Your open tickets'],
  none: ['没有未关闭的工单', 'No open tickets'],
  how: ['有问题时，请用上方按钮告诉我们。', 'Whenever something is wrong, tell us by the button above.'],
});

const OpenTickets = () => {
  const w = useWords(said);
  const { data, error, refetch } = useQuery(queries.tickets.due.queryOptions());
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  if (data.items.length === 0) return <Empty title={w.none}>{w.how}</Empty>;
  return <TicketTable tickets={data.items} without={['customer', 'assignee']} />;
};

export const PortalPage = () => {
  const w = useWords(said);
  const names = useWords(pageNames);
  const { can } = useMe();
  useLiveTickets();
  return (
    <Stack>
      <PageTitle
        title={names.portal}
        actions={
          can('ticket.open') ? (
            <Button component={Link} to="/tickets/new">
              {w.report}
            </Button>
          ) : null
        }
      />
      <Grid gap="xl">
        <Grid.Col span={{ base: 12, lg: 5 }}>
          <Stack>
            <Title order={2} size="h5">
              {w.yours}
            </Title>
            <Answers />
            <Title order={2} size="h5">
              {w.approvals}
            </Title>
            <Inbox all={false} />
          </Stack>
        </Grid.Col>
        <Grid.Col span={{ base: 12, lg: 7 }}>
          <Stack>
            <Title order={2} size="h5">
              {w.open}
            </Title>
            <OpenTickets />
          </Stack>
        </Grid.Col>
      </Grid>
    </Stack>
  );
};
