/** The list of migrations. */

import { Anchor, Badge, Group, Select, Stack, Table, Text } from '@mantine/core';
import { showsRehearsal } from '@perennial/domain/migration/run/load/rules';
import { runStates } from '@perennial/domain/migration/run/rules';
import { IconPlus } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi, Link } from '@tanstack/react-router';
import { useNameOf } from '../../api/directory.ts';
import { useMe } from '../../api/me.ts';
import { useT } from '../../i18n/hooks.ts';
import { Instant } from '../../parts/instant.tsx';
import { ButtonLink, TextLink } from '../../parts/links.tsx';
import { PageTitle } from '../../parts/page-title.tsx';
import { flowColors } from '../../parts/run-colors.ts';
import { Empty, Failed, Loading } from '../../parts/state.tsx';
import { type Migration, runsQuery } from './queries.ts';

const { useSearch, useNavigate } = getRouteApi('/migrations');

const verified = ({ tables }: Migration): string =>
  tables.length === 0
    ? '–'
    : `${tables.filter(({ state }) => state === 'verified' || state === 'sealed').length} / ${tables.length}`;

const Row = ({ run }: { run: Migration }) => {
  const t = useT();
  const nameOf = useNameOf();
  return (
    <Table.Tr>
      <Table.Td>
        <Anchor component={Link} to={`/migrations/${run.no}`} size="sm" fw={600} data-row>
          {run.no}
        </Anchor>
      </Table.Td>
      <Table.Td>
        <Text size="sm" lineClamp={1} title={run.title} miw={160}>
          {run.title}
        </Text>
      </Table.Td>
      <Table.Td>
        <Badge size="sm" variant="light" color={flowColors[run.state]} tt="none">
          {t(run.abort?.keepsRows ? 'migration.reloaded' : `runState.${run.state}`)}
        </Badge>
      </Table.Td>
      <Table.Td>{run.outcome === undefined ? t(`migrationPhase.${run.phase}`) : '–'}</Table.Td>
      <Table.Td ta="end">
        {showsRehearsal(run) ? t('migration.inRehearsal', { text: verified(run) }) : verified(run)}
      </Table.Td>
      <Table.Td>{nameOf('customers', run.customer)}</Table.Td>
      <Table.Td>{nameOf('sites', run.site)}</Table.Td>
      <Table.Td>
        <Instant at={run.updatedAt} />
      </Table.Td>
    </Table.Tr>
  );
};

export const MigrationsPage = () => {
  const t = useT();
  const { can } = useMe();
  const search = useSearch();
  const navigate = useNavigate();
  const { data, error, refetch } = useQuery(runsQuery(search));
  const { cursor, ...filter } = search;
  return (
    <Stack>
      <PageTitle
        title={t('page.migrations')}
        actions={
          <>
            <Select
              aria-label={t('common.state')}
              placeholder={t('common.allStates')}
              size="xs"
              clearable
              value={search.state ?? null}
              data={runStates.map((state) => ({ value: state, label: t(`runState.${state}`) }))}
              onChange={(state) => {
                const { state: _, ...rest } = filter;
                void navigate({ search: state === null ? rest : { ...rest, state } });
              }}
            />
            {can('migration.plan') ? (
              <ButtonLink to="/migrations/new" size="xs" leftSection={<IconPlus size={16} stroke={1.75} />}>
                {t('launch.migration')}
              </ButtonLink>
            ) : null}
          </>
        }
      />
      {error ? <Failed error={error} retry={() => void refetch()} /> : null}
      {!data && !error ? <Loading /> : null}
      {data?.items.length === 0 ? (
        <Empty title={t('migrationList.empty')}>{t('migrationList.emptyHint')}</Empty>
      ) : null}
      {data && data.items.length > 0 ? (
        <Table.ScrollContainer minWidth={720}>
          <Table verticalSpacing={6} fz="sm" highlightOnHover>
            <Table.Thead>
              <Table.Tr>
                {[t('common.number'), t('common.name'), t('common.state'), t('common.phase')].map((name) => (
                  <Table.Th key={name}>{name}</Table.Th>
                ))}
                <Table.Th ta="end">{t('migrationList.tables')}</Table.Th>
                {[t('common.customer'), t('common.site'), t('common.updated')].map((name) => (
                  <Table.Th key={name}>{name}</Table.Th>
                ))}
              </Table.Tr>
            </Table.Thead>
            <Table.Tbody>
              {data.items.map((run) => (
                <Row key={run.no} run={run} />
              ))}
            </Table.Tbody>
          </Table>
        </Table.ScrollContainer>
      ) : null}
      <Group>
        {cursor === undefined ? null : (
          <TextLink to="/migrations" search={filter} size="sm">
            {t('migrationList.firstPage')}
          </TextLink>
        )}
        {data?.nextCursor === undefined ? null : (
          <TextLink to="/migrations" search={{ ...filter, cursor: data.nextCursor }} size="sm">
            {t('common.nextPage')}
          </TextLink>
        )}
      </Group>
    </Stack>
  );
};
