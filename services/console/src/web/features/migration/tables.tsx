/** How far each table is: what was read of it, how fast, how long still, and what is known of the copy. */
import { Progress as Bar, Group, Table, Text, TextInput } from '@mantine/core';
import { maxListedTables, notableFirst } from '@perennial/domain/migration/progress/notable';
import { useState } from 'react';
import { durationWords, sayDuration } from '../../parts/duration.ts';
import { useNumber } from '../../parts/number.ts';
import { Empty } from '../../parts/state.tsx';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { usePaged } from './paged.tsx';
import type { Progress } from './queries.ts';
import { Stages } from './stages.tsx';

const said = words({
  table: ['表', 'Table'],
  copied: ['复制进度', 'Copied'],
  rows: ['行数', 'Rows'],
  rate: ['行/秒', 'Rows/s'],
  left: ['剩余时间', 'Left'],
  held: ['隔离', 'Held back'],
  known: ['结论', 'Known'],
  filter: ['按表名筛选', 'Filter by table name'],
  none: ['尚无数据表', 'No tables yet'],
  later: ['剖析源库后在此列出。', 'They are listed once the source was profiled.'],
  progress: [(table: string) => `${table} 的复制进度`, (table: string) => `how much of ${table} is copied`],
});

type TableRow = Progress['tables'][number];

/** What is not known stands as a dash, never as zero. */
export const Share = ({
  of: { done, read, rows },
  name,
}: {
  of: Pick<TableRow, 'done' | 'read' | 'rows'>;
  name: string;
}) => {
  const w = useWords(said);
  const digits = useNumber();
  return (
    <>
      <Bar.Root size="sm" miw={90}>
        <Bar.Section
          value={(done ?? 0) * 100}
          color={done === 1 ? 'teal' : undefined}
          aria-label={w.progress(name)}
        />
      </Bar.Root>
      <Text size="xs" c="dimmed">
        {done === null ? '–' : `${Math.floor(done * 1_000) / 10} %`} · {digits(read)}
        {rows === null || done === 1 ? '' : ` / ${digits(rows)}`}
      </Text>
    </>
  );
};

export const Tables = ({ progress }: { progress: Progress }) => {
  const w = useWords(said);
  const time = useWords(durationWords);
  const digits = useNumber();
  const [filter, setFilter] = useState('');
  const matching = progress.tables.filter(({ name }) => name.toLowerCase().includes(filter.toLowerCase()));
  const { shown, pager } = usePaged(notableFirst(matching, (table) => table));
  if (progress.tables.length === 0) return <Empty title={w.none}>{w.later}</Empty>;
  return (
    <Table.ScrollContainer minWidth={640}>
      {progress.tables.length > maxListedTables ? (
        <Group justify="space-between" mb="xs">
          <TextInput
            type="search"
            size="xs"
            aria-label={w.filter}
            placeholder={w.filter}
            value={filter}
            onChange={(event) => setFilter(event.currentTarget.value)}
          />
          {pager}
        </Group>
      ) : null}
      <Table verticalSpacing={6} fz="sm">
        <Table.Thead>
          <Table.Tr>
            <Table.Th>{w.table}</Table.Th>
            <Table.Th w="26%">{w.copied}</Table.Th>
            {[w.rate, w.left, w.held].map((name) => (
              <Table.Th key={name} ta="end">
                {name}
              </Table.Th>
            ))}
            <Table.Th>{w.known}</Table.Th>
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>
          {shown.map((table) => (
            <Table.Tr key={table.name}>
              <Table.Td style={{ overflowWrap: 'anywhere' }}>{table.name}</Table.Td>
              <Table.Td>
                <Share of={table} name={table.name} />
              </Table.Td>
              <Table.Td ta="end">{table.rate === 0 ? '–' : digits(Math.round(table.rate))}</Table.Td>
              <Table.Td ta="end">{table.leftMs ? sayDuration(table.leftMs, time) : '–'}</Table.Td>
              <Table.Td ta="end">{table.quarantined === 0 ? '–' : digits(table.quarantined)}</Table.Td>
              <Table.Td>
                <Stages state={table.state} verdict={table.verdict} />
              </Table.Td>
            </Table.Tr>
          ))}
        </Table.Tbody>
      </Table>
    </Table.ScrollContainer>
  );
};
