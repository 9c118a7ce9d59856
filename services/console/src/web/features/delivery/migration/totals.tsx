/** The business totals of the old and the new system, side by side. */

import { Stack, Table, Text } from '@mantine/core';
import type { ReportTotal, TotalLine } from '@perennial/domain/delivery/migration/report/rules';
import { groupedDigits, isZeroText } from '@perennial/domain/delivery/migration/value/amount';
import { inLocale } from '@perennial/messages/translate';
import { useQuery } from '@tanstack/react-query';
import { useExplain } from '../../../i18n/explain.ts';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import { usePaged } from './paged.tsx';
import { reportQuery } from './queries.ts';

const Line = ({ name, line }: { name: string; line: TotalLine }) => (
  <Table.Tr>
    <Table.Td>{name}</Table.Td>
    <Table.Td ta="right">{groupedDigits(line.source)}</Table.Td>
    <Table.Td ta="right">{groupedDigits(line.target)}</Table.Td>
    <Table.Td ta="right" c={isZeroText(line.difference) ? undefined : 'red'}>
      {groupedDigits(line.difference)}
    </Table.Td>
  </Table.Tr>
);

const Total = ({
  total: { zh, en, evidence, rows, groups, sum },
}: {
  total: Omit<ReportTotal, 'evidenceParams'>;
}) => {
  const t = useT();
  const explain = useExplain();
  const locale = useLocale();
  const { shown, pager } = usePaged(rows.filter(({ group }) => group.length > 0));
  return (
    <Stack gap="xs" mt="lg">
      <Text fw={600}>{`${t('migration.totals')} · ${inLocale({ zh, en }, locale)}`}</Text>
      <Text size="sm">{explain(evidence)}</Text>
      {pager}
      {sum ? (
        <Table.ScrollContainer minWidth={480} scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}>
          <Table fz="sm" verticalSpacing={6}>
            <Table.Thead>
              <Table.Tr>
                <Table.Th>{t('migration.totalGroup')}</Table.Th>
                <Table.Th ta="right">{t('migration.totalSource')}</Table.Th>
                <Table.Th ta="right">{t('migration.totalTarget')}</Table.Th>
                <Table.Th ta="right">{t('migration.totalDifference')}</Table.Th>
              </Table.Tr>
            </Table.Thead>
            <Table.Tbody>
              {shown.map((row) => (
                <Line
                  key={JSON.stringify(row.group)}
                  name={row.group.map((value) => value ?? '–').join(' / ')}
                  line={row}
                />
              ))}
            </Table.Tbody>
            <Table.Tfoot fw={600}>
              <Line name={t('migration.totalSum')} line={sum} />
            </Table.Tfoot>
          </Table>
        </Table.ScrollContainer>
      ) : null}
      {rows.length < groups ? (
        <Text size="sm" c="dimmed">
          {t('migration.totalShortened', { listed: rows.length, groups })}
        </Text>
      ) : null}
    </Stack>
  );
};

export const Totals = ({ no }: { no: string }) => {
  const totals = useQuery(reportQuery(no)).data?.document.report?.totals ?? [];
  // The reconciliation shows column totals, with their explanations.
  return totals.filter(({ explained }) => !explained).map((total) => <Total key={total.id} total={total} />);
};
