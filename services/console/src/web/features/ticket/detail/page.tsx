/** The page of one ticket. */

import { Badge, Grid, Stack } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { readAgain } from '../../../api/refetch.ts';
import { useT } from '../../../i18n/hooks.ts';
import { LevelBadge } from '../../../parts/level-badge.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { useTicketChanges } from '../live.ts';
import { ticketQuery } from '../queries.ts';
import { Actions } from './actions.tsx';
import { Clocks } from './clocks.tsx';
import { Report } from './description.tsx';
import { FactTable } from './facts.tsx';
import { Waits } from './pending.tsx';
import { Surroundings } from './related.tsx';
import { Stream } from './timeline.tsx';

const { useParams } = getRouteApi('/tickets/$no');

export const TicketPage = () => {
  const { no } = useParams();
  const t = useT();
  const client = useQueryClient();
  const { data: ticket, error, refetch } = useQuery(ticketQuery(no));
  useTicketChanges(['ticket', no], (changed) => {
    if (changed.no === no) void readAgain(client, ['ticket', no]);
  });
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!ticket) return <Loading />;
  return (
    <Stack>
      <PageTitle own title={`${ticket.no} · ${ticket.title}`}>
        <LevelBadge level={ticket.level} />
        <Badge variant="outline" tt="none">
          {t(`ticketState.${ticket.state}`)}
        </Badge>
      </PageTitle>
      <Waits ticket={ticket} />
      <Actions ticket={ticket} />
      <Grid gap="lg">
        <Grid.Col span={{ base: 12, md: 7 }}>
          <Stack>
            <Report ticket={ticket} />
            <Stream ticket={ticket} />
          </Stack>
        </Grid.Col>
        <Grid.Col span={{ base: 12, md: 5 }}>
          <Stack>
            <Clocks ticket={ticket} />
            <FactTable ticket={ticket} />
            <Surroundings ticket={ticket} />
          </Stack>
        </Grid.Col>
      </Grid>
    </Stack>
  );
};
