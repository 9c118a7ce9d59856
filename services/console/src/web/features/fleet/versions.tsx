/** The map of the fleet: a row for each site, a column for each product, against the version plan. */
import { Badge, Group, Stack, Table, Text } from '@mantine/core';
import { versionStates } from '@perennial/domain/fleet/rules';
import { useQuery } from '@tanstack/react-query';
import { Empty, Failed, Loading } from '../../parts/state.tsx';
import { SubjectLink } from '../../parts/subject-link.tsx';
import { useWords } from '../../words/lang.tsx';
import { versionStateWords } from '../../words/upgrade.ts';
import { words } from '../../words/words.ts';
import { useNameOf } from '../register/directory.ts';
import { type FleetVersion, fleetQuery } from './queries.ts';

const said = words({
  site: ['站点', 'Site'],
  customer: ['客户', 'Customer'],
  next: [
    (version: string, on: string) => `${on} 起 ${version}`,
    (version: string, on: string) => `${version} from ${on}`,
  ],
  should: [(version: string) => `应为 ${version}`, (version: string) => `should be ${version}`],
  none: ['没有站点版本信息', 'Nothing is known of any site'],
  how: ['站点登记后，其已安装版本会显示在这里。', 'Once sites are registered, what they run appears here.'],
});

const colors = {
  'as-planned': 'teal',
  'behind': 'orange',
  'ahead': 'orange',
  'missing': 'red',
  'unplanned': 'gray',
} as const;

const Cell = ({ of }: { of: FleetVersion | undefined }) => {
  const w = useWords(said);
  const states = useWords(versionStateWords);
  if (!of) return '–';
  const { installed, planned, next, state, ticket } = of;
  const isOff = planned !== undefined && state !== 'as-planned';
  return (
    <Stack gap={2} align="flex-start">
      <Badge size="sm" variant="light" color={colors[state]} tt="none" title={states[state]}>
        {installed ?? states[state]}
      </Badge>
      {isOff ? <Text size="xs">{w.should(planned.version)}</Text> : null}
      {next ? (
        <Text size="xs" c="dimmed">
          {w.next(next.version, next.on)}
        </Text>
      ) : null}
      {ticket ? <SubjectLink type="ticket" id={ticket} /> : null}
    </Stack>
  );
};

export const Versions = () => {
  const w = useWords(said);
  const states = useWords(versionStateWords);
  const nameOf = useNameOf();
  const { data, error, refetch } = useQuery(fleetQuery);
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  if (data.length === 0) return <Empty title={w.none}>{w.how}</Empty>;
  const products = [...new Set(data.map(({ product }) => product))].sort();
  const sites = Map.groupBy(data, ({ site }) => site);
  return (
    <Stack>
      <Group gap="xs">
        {versionStates
          .map((state) => [state, data.filter((one) => one.state === state).length] as const)
          .filter(([, count]) => count > 0)
          .map(([state, count]) => (
            <Badge key={state} variant="light" color={colors[state]} tt="none">
              {states[state]} {count}
            </Badge>
          ))}
      </Group>
      <Table.ScrollContainer minWidth={480} scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}>
        <Table fz="sm" verticalSpacing={6}>
          <Table.Thead>
            <Table.Tr>
              <Table.Th>{w.site}</Table.Th>
              <Table.Th>{w.customer}</Table.Th>
              {products.map((product) => (
                <Table.Th key={product} translate="no">
                  {product}
                </Table.Th>
              ))}
            </Table.Tr>
          </Table.Thead>
          <Table.Tbody>
            {[...sites].map(([site, versions]) => (
              <Table.Tr key={site}>
                <Table.Td>{versions[0]?.name ?? site}</Table.Td>
                <Table.Td>{nameOf('customers', versions[0]?.customer)}</Table.Td>
                {products.map((product) => (
                  <Table.Td key={product}>
                    <Cell of={versions.find((one) => one.product === product)} />
                  </Table.Td>
                ))}
              </Table.Tr>
            ))}
          </Table.Tbody>
        </Table>
      </Table.ScrollContainer>
    </Stack>
  );
};
