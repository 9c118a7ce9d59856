/** Installed versions by site and product, compared with the version plan. */

import { Badge, Group, Stack, Table, Text } from '@mantine/core';
import { versionStates } from '@perennial/domain/delivery/fleet/rules';
import { useQuery } from '@tanstack/react-query';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { type FleetSite, fleetQuery } from './queries.ts';
import { VersionPlan } from './version-plan.tsx';

const colors = {
  'as-planned': 'teal',
  'behind': 'orange',
  'ahead': 'orange',
  'missing': 'red',
  'unplanned': 'gray',
} as const;

const Cell = ({ of }: { of: FleetSite | undefined }) => {
  const t = useT();
  if (!of) return '–';
  const { installed, planned, next, state, ticket } = of;
  const isOff = planned !== undefined && state !== 'as-planned';
  return (
    <Stack gap={2} align="flex-start">
      <Badge size="sm" variant="light" color={colors[state]} tt="none" title={t(`versionState.${state}`)}>
        {installed ?? t(`versionState.${state}`)}
      </Badge>
      {isOff ? <Text size="xs">{t('fleet.plannedVersion', { version: planned.version })}</Text> : null}
      {next ? (
        <Text size="xs" c="dimmed">
          {t('fleet.nextVersion', { version: next.version, on: next.on })}
        </Text>
      ) : null}
      {ticket ? <SubjectLink type="ticket" id={ticket} /> : null}
    </Stack>
  );
};

const Installed = () => {
  const t = useT();
  const nameOf = useNameOf();
  const { data, error, refetch } = useQuery(fleetQuery);
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  if (data.length === 0) return <Empty title={t('fleet.noVersions')}>{t('fleet.noVersionsHint')}</Empty>;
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
              {t(`versionState.${state}`)} {count}
            </Badge>
          ))}
      </Group>
      <Table.ScrollContainer minWidth={480} scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}>
        <Table fz="sm" verticalSpacing={6}>
          <Table.Thead>
            <Table.Tr>
              <Table.Th>{t('common.site')}</Table.Th>
              <Table.Th>{t('common.customer')}</Table.Th>
              {products.map((product) => (
                <Table.Th key={product} translate="no">
                  {nameOf('products', product)}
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

export const Versions = () => (
  <Stack gap="xl">
    {useMe().can('register.read') ? <VersionPlan /> : null}
    <Installed />
  </Stack>
);
