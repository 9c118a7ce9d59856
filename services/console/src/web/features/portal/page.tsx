/** The home page of customers' users. */

import { Button, Grid, Stack, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useMe } from '../../api/me.ts';
import { queries } from '../../api/reporting.ts';
import { useT } from '../../i18n/hooks.ts';
import { PageTitle } from '../../parts/page-title.tsx';
import { Empty, Failed, Loading } from '../../parts/state.tsx';
import { Inbox } from '../approval/index.ts';
import { TicketTable, useLiveTickets } from '../ticket/index.ts';
import { Answers } from './awaiting-reply.tsx';

const OpenTickets = () => {
  const t = useT();
  const { data, error, refetch } = useQuery(queries.tickets.due.queryOptions());
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  if (data.items.length === 0)
    return <Empty title={t('common.noOpenTickets')}>{t('portal.emptyHint')}</Empty>;
  return <TicketTable tickets={data.items} without={['customer', 'assignee']} />;
};

export const PortalPage = () => {
  const t = useT();
  const { can } = useMe();
  useLiveTickets();
  return (
    <Stack>
      <PageTitle
        title={t('page.portal')}
        actions={
          can('ticket.open') ? (
            <Button component={Link} to="/tickets/new">
              {t('portal.newTicket')}
            </Button>
          ) : null
        }
      />
      <Grid gap="xl">
        <Grid.Col span={{ base: 12, lg: 5 }}>
          <Stack>
            <Title order={2} size="h5">
              {t('portal.actionRequired')}
            </Title>
            <Answers />
            <Title order={2} size="h5">
              {t('common.awaitingYourSignature')}
            </Title>
            <Inbox all={false} />
          </Stack>
        </Grid.Col>
        <Grid.Col span={{ base: 12, lg: 7 }}>
          <Stack>
            <Title order={2} size="h5">
              {t('portal.openTickets')}
            </Title>
            <OpenTickets />
          </Stack>
        </Grid.Col>
      </Grid>
    </Stack>
  );
};
