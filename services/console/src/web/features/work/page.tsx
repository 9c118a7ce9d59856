/** The user's pending approvals and tickets. */

import { Grid, Group, SegmentedControl, Stack, Title } from '@mantine/core';
import { getRouteApi } from '@tanstack/react-router';
import { useMe } from '../../api/me.ts';
import { useT } from '../../i18n/hooks.ts';
import { PageTitle } from '../../parts/page-title.tsx';
import { Inbox } from '../approval/index.ts';
import { DueNext } from './due-next.tsx';
import { ToDecide, useToDecide } from './to-decide.tsx';

const { useSearch, useNavigate } = getRouteApi('/work');

export const WorkPage = () => {
  const t = useT();
  const { can } = useMe();
  const toDecide = useToDecide();
  const { show } = useSearch();
  const navigate = useNavigate();
  return (
    <Stack>
      <PageTitle title={t('page.work')} />
      <Grid gap="xl">
        <Grid.Col span={{ base: 12, lg: 5 }}>
          <Stack component="section" aria-label={t('work.approvals')}>
            <Group justify="space-between">
              <Title order={2} size="h5">
                {t('work.approvals')}
              </Title>
              <SegmentedControl
                size="xs"
                aria-label={t('work.approvals')}
                value={show ?? 'mine'}
                onChange={(value) =>
                  void navigate({ search: value === 'all' ? { show: 'all' } : {}, replace: true })
                }
                data={[
                  { value: 'mine', label: t('work.assignedToMe') },
                  { value: 'all', label: t('work.allPending') },
                ]}
              />
            </Group>
            <ToDecide tickets={toDecide} />
            <Inbox all={show === 'all'} hideEmpty={toDecide.length > 0} />
          </Stack>
        </Grid.Col>
        {can('ticket.read') ? (
          <Grid.Col span={{ base: 12, lg: 7 }}>
            <Stack component="section" aria-label={t('work.dueNext')}>
              <Title order={2} size="h5">
                {t('work.dueNext')}
              </Title>
              <DueNext />
            </Stack>
          </Grid.Col>
        ) : null}
      </Grid>
    </Stack>
  );
};
