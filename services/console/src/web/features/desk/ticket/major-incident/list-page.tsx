import { Stack } from '@mantine/core';
import { majorIncident } from '@perennial/domain/desk/major-incident/record';
import { problem } from '@perennial/features/prevention/problem/records';
import { IconFlame } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../../api/client.ts';
import { useMe } from '../../../../api/me.ts';
import { fetchAllPages } from '../../../../api/paging.ts';
import { useLocale, useT } from '../../../../i18n/hooks.ts';
import { DataTable } from '../../../../parts/data-table.tsx';
import { Instant } from '../../../../parts/instant.tsx';
import { ButtonLink, TextLink } from '../../../../parts/links.tsx';
import { PageTitle } from '../../../../parts/page-title.tsx';
import { Empty } from '../../../../parts/state.tsx';
import { AddRecord, StateBadge } from '../../../platform/record/index.ts';

export const MajorIncidentsPage = () => {
  const [t, locale] = [useT(), useLocale()];
  const { can } = useMe();
  const query = useQuery({
    queryKey: ['major-incidents', 'all'],
    queryFn: ({ signal }) =>
      fetchAllPages((page) => api.get('/v1/major-incidents', { query: { limit: 200, ...page }, signal })),
    select: (all) => ({ items: all.toReversed().sort((a, b) => a.state.localeCompare(b.state)) }),
  });
  return (
    <Stack>
      <PageTitle
        title={t('page.majorIncidents')}
        actions={
          <>
            <ButtonLink to="/problems" size="xs" variant="default" translate="no">
              {problem.labels[locale].plural}
            </ButtonLink>
            {can('major-incident.write') ? (
              <AddRecord type={majorIncident} label={t('majorIncident.new')} />
            ) : null}
          </>
        }
      />
      {query.data?.items.length === 0 ? (
        <Empty icon={IconFlame} title={t('majorIncident.empty')}>
          {t('ticketIntro.major-incident')}
        </Empty>
      ) : (
        <DataTable
          query={query}
          keyOf={({ no }) => no}
          none={t('majorIncident.empty')}
          columns={[
            [
              t('common.number'),
              ({ no }) => (
                <TextLink to="/major-incidents/$no" params={{ no }} size="sm" fw={550} data-row>
                  {no}
                </TextLink>
              ),
            ],
            [t('common.title'), ({ title }) => <span translate="no">{title}</span>],
            [t('common.state'), (record) => <StateBadge type={majorIncident} record={record} />],
            [t('ticket.opened'), ({ openedAt }) => <Instant at={openedAt} />],
          ]}
        />
      )}
    </Stack>
  );
};
