/** How many values the cleansing rules mended, warned of or refused: for whoever is about to sign. */
import { Table, Text } from '@mantine/core';
import { useNumber } from '../../parts/number.ts';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import type { Run } from './queries.ts';

const said = words({
  load: ['清洗规则的执行结果', 'What the rules did'],
  rehearsal: [
    (number: string) => `清洗规则的执行结果（演练 ${number}）`,
    (number: string) => `What the rules did in rehearsal ${number}`,
  ],
  table: ['表', 'Table'],
  rule: ['规则', 'Rule'],
  column: ['列', 'Column'],
  whole: ['整行', 'whole row'],
  fixed: ['已修正', 'Mended'],
  warned: ['已警告', 'Warned of'],
  rejected: ['已拒绝', 'Rejected'],
});

export const RuleCounts = ({ counts: { load, items } }: { counts: NonNullable<Run['ruleCounts']> }) => {
  const w = useWords(said);
  const digits = useNumber();
  if (items.length === 0) return null;
  const number = /^rehearsal-(\d+)$/.exec(load)?.[1];
  const title = number === undefined ? w.load : w.rehearsal(number);
  return (
    <>
      <Text size="sm" fw={600} mt="lg" mb={4}>
        {title}
      </Text>
      <Table.ScrollContainer minWidth={560}>
        <Table verticalSpacing={6} fz="sm" aria-label={title}>
          <Table.Thead>
            <Table.Tr>
              {[w.table, w.rule, w.column].map((name) => (
                <Table.Th key={name}>{name}</Table.Th>
              ))}
              {[w.fixed, w.warned, w.rejected].map((name) => (
                <Table.Th key={name} ta="end">
                  {name}
                </Table.Th>
              ))}
            </Table.Tr>
          </Table.Thead>
          <Table.Tbody>
            {items.map(({ table, rule, column, fixed, warned, rejected }) => (
              <Table.Tr key={`${table} ${rule} ${column}`}>
                <Table.Td>{table}</Table.Td>
                <Table.Td style={{ overflowWrap: 'anywhere' }}>{rule}</Table.Td>
                <Table.Td>{column === '' ? w.whole : column}</Table.Td>
                <Table.Td ta="end">{digits(fixed)}</Table.Td>
                <Table.Td ta="end">{digits(warned)}</Table.Td>
                <Table.Td ta="end">{digits(rejected)}</Table.Td>
              </Table.Tr>
            ))}
          </Table.Tbody>
        </Table>
      </Table.ScrollContainer>
    </>
  );
};
