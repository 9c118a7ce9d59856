/** What is promised at each level, stage by stage; the stage that holds today is marked. */
import { Badge, Group, Stack, Table, Text, Title } from '@mantine/core';
import { levels } from '@perennial/domain/ticket/rules';
import { durationWords, sayDuration } from '../../parts/duration.ts';
import { useClockName } from '../../words/clocks.ts';
import { useLang, useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { useNameOf } from '../register/directory.ts';
import { LevelBadge } from '../ticket/level-badge.tsx';
import type { Contract } from './queries.ts';

const said = words({
  base: ['基本承诺', 'Wherever no stage says otherwise'],
  now: ['当前阶段', 'Holds today'],
  all: ['全部模块', 'all modules'],
  workingDays: [(n: number) => `${n} 个工作日`, (n: number) => `${n} working days`],
});

type Levels = Contract['levels'];

/** What the vendor agreed inside is no promise to the customer. */
const Promises = ({ of }: { of: Partial<Levels> }) => {
  const w = useWords(said);
  const time = useWords(durationWords);
  const clockName = useClockName();
  return (
    <Table fz="sm" verticalSpacing={4}>
      <Table.Tbody>
        {levels.flatMap((level) => {
          const clocks = of[level]?.clocks.filter(({ kind }) => kind === 'sla') ?? [];
          return clocks.map(({ name, target }) => (
            <Table.Tr key={`${level} ${name}`}>
              <Table.Td w={60}>
                <LevelBadge level={level} />
              </Table.Td>
              <Table.Td>{clockName(name)}</Table.Td>
              <Table.Td ta="end">
                {'ms' in target ? sayDuration(target.ms, time) : w.workingDays(target.workingDays)}
              </Table.Td>
            </Table.Tr>
          ));
        })}
      </Table.Tbody>
    </Table>
  );
};

export const Stages = ({
  contract: { phases = [], levels: base },
  today,
}: {
  contract: Contract;
  today: string;
}) => {
  const w = useWords(said);
  const nameOf = useNameOf();
  const { lang } = useLang();
  return (
    <Stack>
      {phases.map(({ name, nameZh, from, to, modules, levels: promised }) => (
        <div key={name}>
          <Group gap="xs">
            <Title order={3} size="h6" translate="no">
              {lang === 'zh-CN' ? (nameZh ?? name) : name}
            </Title>
            {from <= today && today <= to ? (
              <Badge size="sm" variant="light" color="teal" tt="none">
                {w.now}
              </Badge>
            ) : null}
          </Group>
          <Text size="xs" c="dimmed">
            {from} – {to} ·{' '}
            {modules === 'all' ? w.all : modules.map((id) => nameOf('modules', id)).join(', ')}
          </Text>
          <Promises of={promised} />
        </div>
      ))}
      <div>
        <Title order={3} size="h6">
          {w.base}
        </Title>
        <Promises of={base} />
      </div>
    </Stack>
  );
};
