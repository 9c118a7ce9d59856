/** The home page of customers' users. */

import { Button, Grid, Stack, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link, lazyRouteComponent } from '@tanstack/react-router';
import { Suspense } from 'react';
import { useMe } from '../../api/me.ts';
import { queries } from '../../api/reporting.ts';
import { useT } from '../../i18n/hooks.ts';
import { PageTitle } from '../../parts/page-title.tsx';
import { Empty, Failed, Loading } from '../../parts/state.tsx';
import { Inbox } from '../approval/index.ts';
import { TicketTable, useLiveTickets } from '../ticket/index.ts';
import { Duties } from '../training/index.ts';
import { Answers } from './awaiting-reply.tsx';

const UndecidedAssessments = lazyRouteComponent(
  () => import('../assessment/index.ts'),
  'UndecidedAssessments',
);

const OpenTickets = () => {
  const t = useT();
  const { data, error, refetch } = useQuery(queries.tickets.due.queryOptions());
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  if (data.items.length === 0)
    return <Empty title={t('common.noOpenTickets')}>{t('portal.emptyHint')}</Empty>;
  return <TicketTable tickets={data.items} without={['customer', 'assignee', 'opened']} />;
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
          <>
            <Button component={Link} to="/knowledge" variant="default">
              {t('portal.searchKnowledge')}
            </Button>
            <Button component={Link} to="/diagnosis" variant="default">
              {t('page.diagnosis')}
            </Button>
            <Button component={Link} to="/chat" variant="default">
              {t('page.chat')}
            </Button>
            <Button component={Link} to="/tickets/new">
              {t('portal.newTicket')}
            </Button>
          </>
        }
      />
      <Grid gap="xl">
        <Grid.Col span={{ base: 12, lg: 4 }}>
          <Stack>
            <Title order={2} size="h5">
              {t('portal.actionRequired')}
            </Title>
            <Answers />
            <Suspense>
              <Duties />
              {can('assessment.decide') ? <UndecidedAssessments /> : null}
            </Suspense>
            <Title order={2} size="h5">
              {t('common.awaitingYourSignature')}
            </Title>
            <Inbox all={false} />
          </Stack>
        </Grid.Col>
        <Grid.Col span={{ base: 12, lg: 8 }}>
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
