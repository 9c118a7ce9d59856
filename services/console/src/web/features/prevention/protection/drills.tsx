import { Stack } from '@mantine/core';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { usePagedList } from '../../../api/paging.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { prerequisitesField } from '../../customers/readiness/index.ts';
import { CheckSetStatus } from '../check-set/index.ts';
import { DrillPage, DrillStatus, Measured } from './drill.tsx';
import { route, SitePicker, useRecoveryT } from './parts.tsx';
import { RecordDrill } from './record-drill.tsx';

const Drills = ({ site }: { site: string | undefined }) => {
  const [t, navigate] = [useRecoveryT(), route.useNavigate()];
  const { can } = useMe();
  const query = usePagedList({
    queryKey: ['protection', 'drills', site],
    fetchPage: (position, signal) => api.get('/v1/drills', { query: { site, ...position }, signal }),
    refetchInterval: 10_000,
  });
  return (
    <Stack>
      <SitePicker>
        {can('recovery.write') ? (
          <DialogButton
            label={t('drill.request')}
            start="drill"
            variant="filled"
            intro={t('drill.requestHint')}
            form={{
              fields: [
                { kind: 'entry', of: 'sites', name: 'site', label: t('site'), initially: site },
                prerequisitesField('drill'),
              ],
              bodyOf: ({ site: id = '' }) => ({ id }),
            }}
            send={async ({ id, ...body }) => {
              const { no } = await api.post('/v1/sites/{id}/drills', { params: { id }, body });
              await navigate({ search: { tab: 'drills', id: no } });
            }}
            changes={['protection']}
          />
        ) : null}
        {can('recovery.write') ? <RecordDrill site={site} /> : null}
      </SitePicker>
      {site ? <CheckSetStatus site={site} /> : null}
      <DataTable
        query={query}
        keyOf={({ no }) => no}
        none={t('drill.none')}
        how={t('drill.how')}
        columns={[
          [
            t('drill'),
            ({ no }) => (
              <TextLink to="/prevention" search={{ tab: 'drills', id: no }} size="sm">
                {no}
              </TextLink>
            ),
          ],
          [t('site'), ({ siteName }) => siteName],
          [t('state'), (drill) => <DrillStatus drill={drill} />],
          [t('rpo'), (drill) => <Measured drill={drill} name="rpo" />],
          [t('rto'), (drill) => <Measured drill={drill} name="rto" />],
          [t('drill.requested'), ({ openedAt }) => <Instant at={openedAt} />],
        ]}
      />
    </Stack>
  );
};

export const DrillsTab = () => {
  const { id, site } = route.useSearch();
  return id ? <DrillPage no={id} /> : <Drills site={site} />;
};
