/** Every run of a migration, the newest first, with how far its tables are. */
import { Anchor, Badge, Group, Select, Stack, Table, Text } from '@mantine/core';
import { runStates } from '@perennial/domain/migration/run/rules';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi, Link } from '@tanstack/react-router';
import { pageNames } from '../../app/pages.ts';
import { Instant } from '../../parts/instant.tsx';
import { TextLink } from '../../parts/links.tsx';
import { PageTitle } from '../../parts/page-title.tsx';
import { Empty, Failed, Loading } from '../../parts/state.tsx';
import { useWords } from '../../words/lang.tsx';
import { phaseWords } from '../../words/migration.ts';
import { flowColors, runStateWords } from '../../words/run.ts';
import { words } from '../../words/words.ts';
import { useNameOf } from '../register/directory.ts';
import { type Run, runsQuery } from './queries.ts';

const said = words({
  no: ['编号', 'No.'],
  title: ['名称', 'Name'],
  customer: ['客户', 'Customer'],
  site: ['站点', 'Site'],
  state: ['状态', 'State'],
  phase: ['阶段', 'Phase'],
  tables: ['已验证的表', 'Tables verified'],
  updated: ['更新时间', 'Changed'],
  all: ['全部状态', 'Every state'],
  none: ['没有迁移', 'No migrations'],
  how: [
    '工程师用 perennial migrate init 起草方案，再用 perennial migrate start 启动。',
    'An engineer drafts a plan with perennial migrate init and starts it with perennial migrate start.',
  ],
  next: ['更早的', 'Older'],
  first: ['回到最新', 'Newest'],
});

const { useSearch, useNavigate } = getRouteApi('/migrations');

const verified = ({ tables }: Run): string =>
  tables.length === 0
    ? '–'
    : `${tables.filter(({ state }) => state === 'verified' || state === 'sealed').length} / ${tables.length}`;

const Row = ({ run }: { run: Run }) => {
  const states = useWords(runStateWords);
  const phases = useWords(phaseWords);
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
          {states[run.state]}
        </Badge>
      </Table.Td>
      <Table.Td>{run.outcome === undefined ? phases[run.phase] : '–'}</Table.Td>
      <Table.Td ta="end">{verified(run)}</Table.Td>
      <Table.Td>{nameOf('customers', run.customer)}</Table.Td>
      <Table.Td>{nameOf('sites', run.site)}</Table.Td>
      <Table.Td>
        <Instant at={run.updatedAt} />
      </Table.Td>
    </Table.Tr>
  );
};

export const MigrationsPage = () => {
  const w = useWords(said);
  const names = useWords(pageNames);
  const states = useWords(runStateWords);
  const search = useSearch();
  const navigate = useNavigate();
  const { data, error, refetch } = useQuery(runsQuery(search));
  const { cursor, ...filter } = search;
  return (
    <Stack>
      <PageTitle
        title={names.migrations}
        actions={
          <Select
            aria-label={w.state}
            placeholder={w.all}
            size="xs"
            clearable
            value={search.state ?? null}
            data={runStates.map((state) => ({ value: state, label: states[state] }))}
            onChange={(state) => {
              const { state: _, ...rest } = filter;
              void navigate({ search: state === null ? rest : { ...rest, state } });
            }}
          />
        }
      />
      {error ? <Failed error={error} retry={() => void refetch()} /> : null}
      {!data && !error ? <Loading /> : null}
      {data?.items.length === 0 ? <Empty title={w.none}>{w.how}</Empty> : null}
      {data && data.items.length > 0 ? (
        <Table.ScrollContainer minWidth={720}>
          <Table verticalSpacing={6} fz="sm" highlightOnHover>
            <Table.Thead>
              <Table.Tr>
                {[w.no, w.title, w.state, w.phase].map((name) => (
                  <Table.Th key={name}>{name}</Table.Th>
                ))}
                <Table.Th ta="end">{w.tables}</Table.Th>
                {[w.customer, w.site, w.updated].map((name) => (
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
            {w.first}
          </TextLink>
        )}
        {data?.nextCursor === undefined ? null : (
          <TextLink to="/migrations" search={{ ...filter, cursor: data.nextCursor }} size="sm">
            {w.next}
          </TextLink>
        )}
      </Group>
    </Stack>
  );
};
