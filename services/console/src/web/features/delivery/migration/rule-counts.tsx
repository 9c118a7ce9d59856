/** How many values each cleansing rule fixed, flagged or rejected. */

import { Table, Text } from '@mantine/core';
import { useExplain } from '../../../i18n/explain.ts';
import { useT } from '../../../i18n/hooks.ts';
import { useNumber } from '../../../parts/number.ts';
import type { MigrationDetail } from './queries.ts';

export const RuleCounts = ({
  counts: { load, items },
}: {
  counts: NonNullable<MigrationDetail['ruleCounts']>;
}) => {
  const t = useT();
  const explain = useExplain();
  const digits = useNumber();
  if (items.length === 0) return null;
  const number = /^rehearsal-(\d+)$/.exec(load)?.[1];
  const title = number === undefined ? t('cleansing.title') : t('cleansing.rehearsalTitle', { number });
  return (
    <>
      <Text size="sm" fw={600} mt="lg" mb={4}>
        {title}
      </Text>
      <Table.ScrollContainer minWidth={560}>
        <Table verticalSpacing={6} fz="sm" aria-label={title}>
          <Table.Thead>
            <Table.Tr>
              {[t('common.table'), t('cleansing.rule'), t('cleansing.column')].map((name) => (
                <Table.Th key={name}>{name}</Table.Th>
              ))}
              {[t('cleansing.fixed'), t('cleansing.warned'), t('cleansing.rejected')].map((name) => (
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
                <Table.Td style={{ overflowWrap: 'anywhere' }}>{explain(rule)}</Table.Td>
                <Table.Td>{column === '' ? t('cleansing.wholeRow') : column}</Table.Td>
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
