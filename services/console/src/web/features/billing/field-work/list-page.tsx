/** Visits as cards, which an engineer can read on a phone. */
import { Anchor, Card, Checkbox, Group, Select, SimpleGrid, Stack, Text } from '@mantine/core';
import type { Visit } from '@perennial/client/client';
import { fieldSupportMessages } from '@perennial/features/billing/field-work/messages';
import { visitStates } from '@perennial/features/billing/field-work/rules';
import { IconMapPin } from '@tabler/icons-react';
import { getRouteApi, Link } from '@tanstack/react-router';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { usePagedList } from '../../../api/paging.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { Instant } from '../../../parts/instant.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { PagedList } from '../../../parts/paged-list.tsx';
import { Empty } from '../../../parts/state.tsx';
import { ArrivalDue, VisitState } from './badges.tsx';

const route = getRouteApi('/visits');

const VisitCard = ({ visit }: { visit: Visit }) => {
  const f = useMessages(fieldSupportMessages);
  const { id, state, siteName, purpose, engineerName, arrivalDueAt, checkIn, plannedAt, requestedAt } = visit;
  return (
    <Card
      withBorder
      padding="sm"
      component="article"
      aria-label={id}
      style={{ gap: 4, overflowWrap: 'anywhere' }}
    >
      <Group justify="space-between" gap="xs" wrap="nowrap" align="flex-start">
        <Anchor component={Link} to={`/visits/${id}`} fw={600} size="sm" translate="no" data-row>
          {id} {siteName}
        </Anchor>
        <VisitState state={state} />
      </Group>
      <Text size="sm" lineClamp={2} translate="no">
        {purpose}
      </Text>
      <Text size="xs" c="dimmed">
        <span translate="no">{engineerName}</span> ·{' '}
        {arrivalDueAt && !checkIn ? `${f('visit.arrivalDue')} ` : null}
        {arrivalDueAt && !checkIn ? (
          <ArrivalDue visit={visit} />
        ) : (
          <Instant at={checkIn?.at ?? plannedAt ?? requestedAt} />
        )}
      </Text>
    </Card>
  );
};

export const VisitsPage = () => {
  const t = useT();
  const f = useMessages(fieldSupportMessages);
  const me = useMe();
  const navigate = route.useNavigate();
  const search = route.useSearch();
  const state = visitStates.find((one) => one === search.state);
  const query = { ...(state && { state }), ...(search.engineer && { engineer: search.engineer }) };
  const list = usePagedList({
    queryKey: ['ticket', 'visits', query],
    fetchPage: (position, signal) => api.get('/v1/visits', { query: { ...query, ...position }, signal }),
  });
  return (
    <Stack>
      <PageTitle title={t('page.visits')} />
      <Group>
        <Select
          size="xs"
          aria-label={f('state')}
          placeholder={t('common.allStates')}
          data={visitStates.map((value) => ({ value, label: f(`visitState.${value}`) }))}
          value={state ?? null}
          onChange={(value) => void navigate({ search: { ...search, state: value ?? undefined } })}
        />
        {me.can('field-work.write') ? (
          <Checkbox
            label={f('visit.mine')}
            checked={search.engineer === me.id}
            onChange={({ target }) =>
              void navigate({ search: { ...search, engineer: target.checked ? me.id : undefined } })
            }
          />
        ) : null}
      </Group>
      <PagedList
        query={list}
        empty={
          <Empty title={f('visit.none')} icon={IconMapPin}>
            {f('visit.noneHint')}
          </Empty>
        }
      >
        {(visits) => (
          <SimpleGrid cols={{ base: 1, md: 2, xl: 3 }} spacing="sm">
            {visits.map((visit) => (
              <VisitCard key={visit.id} visit={visit} />
            ))}
          </SimpleGrid>
        )}
      </PagedList>
    </Stack>
  );
};
