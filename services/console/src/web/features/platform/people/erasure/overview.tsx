/** Unfinished erasures, and what those of earlier releases changed. Shows nothing if there are none. */
import { Button, Text } from '@mantine/core';
import { erasureMessages } from '@perennial/messages/platform/erasure';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../../api/client.ts';
import { useNameOf } from '../../../../api/directory.ts';
import { fetchAllPages } from '../../../../api/paging.ts';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { DataTable } from '../../../../parts/data-table.tsx';
import { TextLink } from '../../../../parts/links.tsx';
import { Section } from '../../../../parts/section.tsx';
import { Failed } from '../../../../parts/state.tsx';
import { RecordLink } from './record-link.tsx';
import { ErasureState } from './section.tsx';

const EarlierChanges = () => {
  const [e, nameOf] = [useMessages(erasureMessages), useNameOf()];
  // It reads the whole store, so it runs only on request.
  const query = useQuery({
    queryKey: ['erasures', 'earlier-changes'],
    queryFn: async ({ signal }) => {
      const items = await fetchAllPages((position) =>
        api.get('/v1/erasures/earlier-changes', { query: position, signal }),
      );
      return { items: items.map((item, i) => ({ ...item, key: `${i}` })) };
    },
    enabled: false,
  });
  return (
    <Section
      title={e('earlier')}
      actions={
        <Button size="xs" variant="default" loading={query.isFetching} onClick={() => void query.refetch()}>
          {e('earlier.search')}
        </Button>
      }
    >
      <Text size="sm" c="dimmed">
        {e('earlier.about')}
      </Text>
      {query.isFetched ? (
        <DataTable
          query={query}
          keyOf={({ key }) => key}
          none={e('earlier.none')}
          columns={[
            [e('record'), ({ record }) => <RecordLink record={record} />],
            [e('customer'), ({ customer }) => nameOf('customers', customer)],
            [e('field'), ({ field }) => <code>{field}</code>],
            [e('content'), ({ excerpt }) => <span translate="no">{excerpt}</span>],
          ]}
        />
      ) : null}
    </Section>
  );
};

export const ErasureOverview = () => {
  const [t, e, nameOf] = [useT(), useMessages(erasureMessages), useNameOf()];
  const { data, error } = useQuery({
    queryKey: ['erasures', 'list'],
    queryFn: ({ signal }) => api.get('/v1/erasures', { signal }),
  });
  if (!data) return error ? <Failed error={error} /> : null;
  const items = data.items.filter(
    ({ state, review }) => review?.open || !['done', 'cancelled'].includes(state),
  );
  return (
    <>
      {items.length > 0 ? (
        <Section title={e('title')}>
          <DataTable
            query={{ data: { items } }}
            keyOf={({ person }) => person}
            none=""
            columns={[
              [
                e('person'),
                ({ person, name }) => (
                  <TextLink to="/admin" search={{ tab: 'people', person }} size="sm">
                    {name ?? nameOf('people', person)}
                  </TextLink>
                ),
              ],
              [t('common.state'), (erasure) => <ErasureState {...erasure} />],
            ]}
          />
        </Section>
      ) : null}
      {data.items.some(({ byText }) => byText) ? <EarlierChanges /> : null}
    </>
  );
};
