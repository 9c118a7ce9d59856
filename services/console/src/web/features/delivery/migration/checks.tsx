/** The verification results of a migration. They never include row values. */

import { Badge, SegmentedControl, Stack, Table, Text } from '@mantine/core';
import type { Verdict } from '@perennial/domain/delivery/migration/verdict/rules';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useExplain } from '../../../i18n/explain.ts';
import { useT } from '../../../i18n/hooks.ts';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { ProofLimits } from './coverage.tsx';
import { usePaged } from './paged.tsx';
import { reportQuery } from './queries.ts';

const colors: Record<Verdict, string> = {
  passed: 'teal',
  failed: 'red',
  inconclusive: 'orange',
  skipped: 'gray',
};

export const Checks = ({ no }: { no: string }) => {
  const t = useT();
  const explain = useExplain();
  const [shown, setShown] = useState<'differing' | 'all'>('differing');
  const { data, error, refetch } = useQuery(reportQuery(no));
  const {
    tables = [],
    invariants = [],
    objects = [],
    smoke = [],
  } = data?.document.report?.verification ?? {};
  const lines = [
    ...tables.flatMap(({ name, checks }) => checks.map((check) => ({ ...check, about: name }))),
    ...invariants.map((check) => ({ ...check, about: t('migrationCheck.invariants') })),
    ...objects.map((check) => ({ ...check, about: t('migrationCheck.objects') })),
    ...smoke.map((check) => ({ ...check, about: t('migrationCheck.smoke') })),
  ];
  const { shown: listed, pager } = usePaged(
    lines.filter(({ verdict }) => shown === 'all' || verdict !== 'passed'),
  );
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  if (lines.length === 0)
    return <Empty title={t('migrationCheck.empty')}>{t('migrationCheck.emptyHint')}</Empty>;
  return (
    <Stack>
      <ProofLimits no={no} />
      <SegmentedControl
        size="xs"
        w="fit-content"
        aria-label={t('migrationCheck.filter')}
        value={shown}
        onChange={setShown}
        data={[
          { value: 'differing', label: t('migrationCheck.notPassed') },
          { value: 'all', label: `${t('migrationCheck.all')} (${lines.length})` },
        ]}
      />
      {pager}
      {listed.length === 0 ? (
        <Empty title={t('migrationCheck.allPassed')} />
      ) : (
        <Table.ScrollContainer minWidth={560} scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}>
          <Table fz="sm" verticalSpacing={6}>
            <Table.Thead>
              <Table.Tr>
                {[
                  t('migrationCheck.object'),
                  t('migrationCheck.check'),
                  t('common.result'),
                  t('common.evidence'),
                ].map((name) => (
                  <Table.Th key={name}>{name}</Table.Th>
                ))}
              </Table.Tr>
            </Table.Thead>
            <Table.Tbody>
              {listed.map(({ about, level, id, verdict, evidence }) => (
                <Table.Tr key={`${about} ${level} ${id}`}>
                  <Table.Td>{about}</Table.Td>
                  <Table.Td>
                    {level} {id}
                  </Table.Td>
                  <Table.Td>
                    <Badge size="sm" variant="light" color={colors[verdict]} tt="none">
                      {t(`verdict.${verdict}`)}
                    </Badge>
                  </Table.Td>
                  <Table.Td>
                    <Text size="sm" style={{ overflowWrap: 'anywhere' }}>
                      {explain(evidence)}
                    </Text>
                  </Table.Td>
                </Table.Tr>
              ))}
            </Table.Tbody>
          </Table>
        </Table.ScrollContainer>
      )}
    </Stack>
  );
};
