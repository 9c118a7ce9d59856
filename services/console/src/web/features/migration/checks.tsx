/**
 * What was compared and found: counts, checksums, rows that differ, invariants. Of rows it names how many and where,
 * never what stands in them.
 */
import { Badge, SegmentedControl, Stack, Table, Text } from '@mantine/core';
import type { ReportCheck } from '@perennial/domain/migration/report/rules';
import type { Verdict } from '@perennial/domain/migration/verdict/rules';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Empty, Failed, Loading } from '../../parts/state.tsx';
import { useFinding } from '../../words/findings.ts';
import { useWords } from '../../words/lang.tsx';
import { useNames } from '../../words/names.ts';
import { words } from '../../words/words.ts';
import { usePaged } from './paged.tsx';
import { reportQuery } from './queries.ts';

const said = words({
  about: ['对象', 'About'],
  check: ['检查', 'Check'],
  evidence: ['证据', 'Evidence'],
  verdict: ['结论', 'Verdict'],
  invariants: ['业务不变量', 'Invariants'],
  smoke: ['冒烟检查', 'Smoke checks'],
  differing: ['未通过', 'Not passed'],
  all: ['全部', 'All'],
  which: ['显示哪些检查', 'Which checks are shown'],
  none: ['尚无验证结果', 'Nothing was verified yet'],
  later: ['载入后会自动比对两侧数据。', 'Both sides are compared once the data is loaded.'],
  clean: ['所有检查均已通过', 'Every check has passed'],
});

const colors: Record<Verdict, string> = {
  passed: 'teal',
  failed: 'red',
  inconclusive: 'orange',
  skipped: 'gray',
};

type Line = ReportCheck & { about: string };

export const Checks = ({ no }: { no: string }) => {
  const w = useWords(said);
  const nameOf = useNames();
  const told = useFinding();
  const [shown, setShown] = useState<'differing' | 'all'>('differing');
  const { data, error, refetch } = useQuery(reportQuery(no));
  const { tables = [], invariants = [], smoke = [] } = data?.document.report?.verification ?? {};
  const lines: Line[] = [
    ...tables.flatMap(({ name, checks }) => checks.map((check) => ({ ...check, about: name }))),
    ...invariants.map((check) => ({ ...check, about: w.invariants })),
    ...smoke.map((check) => ({ ...check, about: w.smoke })),
  ];
  const { shown: listed, pager } = usePaged(
    lines.filter(({ verdict }) => shown === 'all' || verdict !== 'passed'),
  );
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  if (lines.length === 0) return <Empty title={w.none}>{w.later}</Empty>;
  return (
    <Stack>
      <SegmentedControl
        size="xs"
        w="fit-content"
        aria-label={w.which}
        value={shown}
        onChange={setShown}
        data={[
          { value: 'differing', label: w.differing },
          { value: 'all', label: `${w.all} (${lines.length})` },
        ]}
      />
      {pager}
      {listed.length === 0 ? (
        <Empty title={w.clean} />
      ) : (
        <Table.ScrollContainer minWidth={560}>
          <Table fz="sm" verticalSpacing={6}>
            <Table.Thead>
              <Table.Tr>
                {[w.about, w.check, w.verdict, w.evidence].map((name) => (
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
                      {nameOf('verdict', verdict)}
                    </Badge>
                  </Table.Td>
                  <Table.Td>
                    <Text size="sm" style={{ overflowWrap: 'anywhere' }}>
                      {told(evidence)}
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
