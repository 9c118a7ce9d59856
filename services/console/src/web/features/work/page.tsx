/** What this person has to do next: sign, and work on what is due. */
import { Grid, Group, SegmentedControl, Stack, Title } from '@mantine/core';
import { getRouteApi } from '@tanstack/react-router';
import { pageNames } from '../../app/pages.ts';
import { PageTitle } from '../../parts/page-title.tsx';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { Inbox } from '../approval/inbox.tsx';
import { useMe } from '../identity/me.ts';
import { DueNext } from './due-next.tsx';
import { ToDecide } from './to-decide.tsx';

const said = words({
  approvals: ['审批', 'Approvals'],
  mine: ['等待我签署', 'Waiting for me'],
  all: ['全部待签', 'All open ones'],
  due: ['即将到期', 'Due next'],
});

const { useSearch, useNavigate } = getRouteApi('/work');

export const WorkPage = () => {
  const w = useWords(said);
  const names = useWords(pageNames);
  const { can } = useMe();
  const { show } = useSearch();
  const navigate = useNavigate();
  return (
    <Stack>
      <PageTitle title={names.work} />
      <Grid gap="xl">
        <Grid.Col span={{ base: 12, lg: 5 }}>
          <Stack component="section" aria-label={w.approvals}>
            <Group justify="space-between">
              <Title order={2} size="h5">
                {w.approvals}
              </Title>
              <SegmentedControl
                size="xs"
                aria-label={w.approvals}
                value={show ?? 'mine'}
                onChange={(value) =>
                  void navigate({ search: value === 'all' ? { show: 'all' } : {}, replace: true })
                }
                data={[
                  { value: 'mine', label: w.mine },
                  { value: 'all', label: w.all },
                ]}
              />
            </Group>
            <ToDecide />
            <Inbox all={show === 'all'} />
          </Stack>
        </Grid.Col>
        {can('ticket.read') ? (
          <Grid.Col span={{ base: 12, lg: 7 }}>
            <Stack component="section" aria-label={w.due}>
              <Title order={2} size="h5">
                {w.due}
              </Title>
              <DueNext />
            </Stack>
          </Grid.Col>
        ) : null}
      </Grid>
    </Stack>
  );
};
