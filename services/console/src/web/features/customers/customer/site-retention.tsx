/** The backups and artifacts that upgrades have left at a site. */
import { Alert, Text } from '@mantine/core';
import type { SiteRetention } from '@perennial/client/client';
import { siteRetentionMessages, stateText } from '@perennial/features/delivery/site-retention/messages';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { Rows } from '../../../parts/report-table.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';

const Inventory = ({ retention, items, problems }: SiteRetention) => {
  const [r, instant] = [useMessages(siteRetentionMessages), useInstant()];
  const rows = items.toReversed().map((item) => ({
    key: JSON.stringify(item),
    cells: [
      item.upgrade,
      r(`kind.${item.kind}`),
      stateText(r, item, instant),
      <div key="location" translate="no" style={{ overflowWrap: 'anywhere' }}>
        {item.location}
      </div>,
    ],
  }));
  return (
    <>
      <Text size="sm">{retention ? r('on', retention) : r('off')}</Text>
      {problems.length > 0 ? (
        <Alert role="status" color="yellow" title={r('problems')} style={{ whiteSpace: 'pre-line' }}>
          {problems.join('\n')}
        </Alert>
      ) : null}
      <Rows
        headings={[r('upgrade'), r('kind'), r('state'), r('location')]}
        none={r('none')}
        minWidth={560}
        rows={rows}
      />
    </>
  );
};

export const RetentionSection = ({ id }: { id: string }) => {
  const r = useMessages(siteRetentionMessages);
  const { data, error } = useQuery({
    queryKey: ['site-retention', id],
    queryFn: ({ signal }) => api.get('/v1/sites/{id}/retention', { params: { id }, signal }),
    staleTime: 0,
  });
  return (
    <Section title={r('title')}>
      {data ? <Inventory {...data} /> : error ? <Failed error={error} /> : <Loading />}
    </Section>
  );
};
