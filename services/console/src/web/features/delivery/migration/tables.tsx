/** The progress of each table. */

import { Progress as Bar, Group, Table, Text, TextInput } from '@mantine/core';
import { maxListedTables, notableFirst } from '@perennial/domain/delivery/migration/progress/notable';
import { useState } from 'react';
import { useT } from '../../../i18n/hooks.ts';
import { useDuration } from '../../../parts/duration.ts';
import { useNumber } from '../../../parts/number.ts';
import { Empty } from '../../../parts/state.tsx';
import { usePaged } from './paged.tsx';
import type { MigrationProgress } from './queries.ts';
import { Stages } from './stages.tsx';

type TableRow = MigrationProgress['tables'][number];

/** An unknown value is shown as a dash, not as zero. */
export const Share = ({
  of: { done, read, rows },
  name,
}: {
  of: Pick<TableRow, 'done' | 'read' | 'rows'>;
  name: string;
}) => {
  const t = useT();
  const digits = useNumber();
  return (
    <>
      <Bar.Root size="sm" miw={90}>
        <Bar.Section
          value={(done ?? 0) * 100}
          color={done === 1 ? 'teal' : undefined}
          aria-label={t('migrationTable.progress', { table: name })}
        />
      </Bar.Root>
      <Text size="xs" c="dimmed">
        {done === null ? '–' : `${Math.floor(done * 1_000) / 10} %`} · {digits(read)}
        {rows === null || done === 1 ? '' : ` / ${digits(rows)}`}
      </Text>
    </>
  );
};

export const Tables = ({ progress }: { progress: MigrationProgress }) => {
  const t = useT();
  const duration = useDuration();
  const digits = useNumber();
  const [filter, setFilter] = useState('');
  const matching = progress.tables.filter(({ name }) => name.toLowerCase().includes(filter.toLowerCase()));
  const { shown, pager } = usePaged(notableFirst(matching, (table) => table));
  if (progress.tables.length === 0)
    return <Empty title={t('migrationTable.empty')}>{t('migrationTable.emptyHint')}</Empty>;
  return (
    <Table.ScrollContainer minWidth={640}>
      {progress.tables.length > maxListedTables ? (
        <Group justify="space-between" mb="xs">
          <TextInput
            type="search"
            size="xs"
            aria-label={t('migrationTable.filter')}
            placeholder={t('migrationTable.filter')}
            value={filter}
            onChange={(event) => setFilter(event.currentTarget.value)}
          />
          {pager}
        </Group>
      ) : null}
      <Table verticalSpacing={6} fz="sm">
        <Table.Thead>
          <Table.Tr>
            <Table.Th miw={130}>{t('common.table')}</Table.Th>
            <Table.Th w="20%">{t('migrationTable.copied')}</Table.Th>
            {[t('migrationTable.rate'), t('migrationTable.timeLeft'), t('migrationTable.quarantined')].map(
              (name) => (
                <Table.Th key={name} ta="end">
                  {name}
                </Table.Th>
              ),
            )}
            <Table.Th>{t('common.state')}</Table.Th>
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
              <Table.Td ta="end">{table.leftMs ? duration(table.leftMs) : '–'}</Table.Td>
              <Table.Td ta="end">{table.quarantined === 0 ? '–' : digits(table.quarantined)}</Table.Td>
              <Table.Td>
                <Stages
                  state={table.state}
                  verdict={table.verdict}
                  isRehearsal={progress.rehearsal === true}
                />
              </Table.Td>
            </Table.Tr>
          ))}
        </Table.Tbody>
      </Table>
    </Table.ScrollContainer>
  );
};
