import { Badge, Group, Stack } from '@mantine/core';
import type { Revalidation } from '@perennial/client/client';
import { conclusionText, packMessages, packPages } from '@perennial/features/quality/revalidation/messages';
import { api, background } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { usePagedList } from '../../../api/paging.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Section } from '../../../parts/section.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';

type Filter = { site?: string; upgrade?: string };

const useRevalidations = (filter: Filter) =>
  usePagedList({
    queryKey: ['revalidations', 'list', filter],
    fetchPage: (position, signal) =>
      api.get('/v1/revalidations', { query: { ...filter, ...position }, signal, headers: background }),
    enabled: useMe().can('revalidation.read'),
    refetchInterval: 10_000,
    staleTime: 0,
  });

const colors = { passed: 'teal', passedWithDeviations: 'yellow', incomplete: 'gray', failed: 'red' };

export const Standing = ({ of: { state, progress, isInstalled } }: { of: Revalidation }) => {
  const r = useMessages(packMessages);
  const hasConclusion = progress && state !== 'planned' && state !== 'cancelled';
  return (
    <Group gap={4}>
      <Badge variant="default" tt="none">
        {r(`state.${state}`)}
      </Badge>
      {hasConclusion ? (
        <Badge variant="light" tt="none" color={colors[progress.conclusion]}>
          {conclusionText(r, { state, isInstalled }, progress.conclusion)}
        </Badge>
      ) : null}
    </Group>
  );
};

const List = (filter: Filter) => {
  const [t, r, s] = [useT(), useMessages(packMessages), useMessages(packPages)];
  const nameOf = useNameOf();
  const query = useRevalidations(filter);
  return (
    <DataTable
      query={query}
      keyOf={({ no }) => no}
      none={s('empty')}
      how={s('emptyHint')}
      columns={[
        [t('common.number'), ({ no }) => <SubjectLink type="revalidation" id={no} />],
        [r('site'), ({ site }) => nameOf('sites', site)],
        [r('version'), ({ product, version }) => `${nameOf('products', product)} ${version}`],
        [t('common.state'), (one) => <Standing of={one} />],
      ]}
    />
  );
};

export const RevalidationsPage = () => (
  <Stack>
    <PageTitle title={useT()('page.revalidations')} />
    <List />
  </Stack>
);

/** Shows nothing for a product without requirements. */
export const RevalidationsOf = (filter: Filter) => {
  const t = useT();
  const { data, error } = useRevalidations(filter);
  return error || data?.items.length ? (
    <Section title={t('page.revalidations')}>
      <List {...filter} />
    </Section>
  ) : null;
};

export const ValidatedAt = ({ site }: { site: string }) => {
  const r = useMessages(packMessages);
  const { items = [] } = useRevalidations({ site }).data ?? {};
  return items
    .filter(({ isValidated }) => isValidated)
    .map(({ no, version }) => (
      <Badge key={no} variant="light" color="teal" tt="none">
        {r('validatedAt', { version })}
      </Badge>
    ));
};
