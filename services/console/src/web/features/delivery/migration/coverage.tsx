/** What the proof of a migration covers, what the plan excludes, and the proof's limits. */

import { Alert, List, Stack, Table, Text } from '@mantine/core';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useQuery } from '@tanstack/react-query';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { useNumber } from '../../../parts/number.ts';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { reportQuery } from './queries.ts';

const figures = ['total', 'compared', 'derived', 'excluded', 'unverified'] as const;

const Sentences = ({ items }: { items: readonly { evidence: string }[] }) => (
  <List size="sm" style={{ overflowWrap: 'anywhere' }}>
    {items.map(({ evidence }) => (
      <List.Item key={evidence}>{evidence}</List.Item>
    ))}
  </List>
);

export const ProofLimits = ({ no }: { no: string }) => {
  const d = useMessages(deliveryMessages);
  const { data } = useQuery(reportQuery(no));
  const limits = data?.document.report?.scope?.coverage?.limits ?? [];
  return limits.length === 0 ? null : (
    <Alert color="orange" title={d('proofScope.limited')}>
      <Sentences items={limits} />
    </Alert>
  );
};

export const Coverage = ({ no }: { no: string }) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const digits = useNumber();
  const { data, error, refetch } = useQuery(reportQuery(no));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  const { coverage, excluded = [], notCarried = [] } = data.document.report?.scope ?? {};
  const left = [...excluded, ...notCarried.map((one) => ({ ...one, reason: d('proofScope.notCarried') }))];
  if (!coverage && left.length === 0) return <Empty title={d('proofScope.empty')} />;
  return (
    <Stack>
      <ProofLimits no={no} />
      {coverage ? (
        <Table.ScrollContainer minWidth={560} scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}>
          <Table fz="sm" verticalSpacing={6} aria-label={t('migration.proofScope')}>
            <Table.Thead>
              <Table.Tr>
                <Table.Th>{t('migrationCheck.object')}</Table.Th>
                {figures.map((name) => (
                  <Table.Th key={name} ta="end">
                    {d(`proofScope.${name}`)}
                  </Table.Th>
                ))}
              </Table.Tr>
            </Table.Thead>
            <Table.Tbody>
              {coverage.counts.map((count) => (
                <Table.Tr key={count.kind}>
                  <Table.Td>{t(`databaseObject.${count.kind}`)}</Table.Td>
                  {figures.map((name) => (
                    <Table.Td key={name} ta="end">
                      {digits(count[name] ?? 0)}
                    </Table.Td>
                  ))}
                </Table.Tr>
              ))}
            </Table.Tbody>
          </Table>
        </Table.ScrollContainer>
      ) : null}
      {coverage?.notices.length ? <Sentences items={coverage.notices} /> : null}
      {left.map(({ kind, names, reason }) => (
        <div key={`${kind} ${names[0]}`}>
          <Text size="sm" fw={600}>
            {[t(`databaseObject.${kind}`), reason].join(' · ')}
          </Text>
          <Text size="sm" style={{ overflowWrap: 'anywhere' }}>
            {names.join(', ')}
          </Text>
        </div>
      ))}
    </Stack>
  );
};
