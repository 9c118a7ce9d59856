/** The opening balance reconciliation of the latest rehearsal or load. */
import { Alert, Anchor, Group, List, Stack, Table, Text } from '@mantine/core';
import { differencesIn, limitsIn, type Reader } from '@perennial/compose/reconciliation/sentences';
import {
  entryText,
  type ReconciliationTable,
  reconciliationTables,
} from '@perennial/compose/reconciliation/tables';
import type { Reconciliation } from '@perennial/domain/delivery/migration/report/rules';
import { reconciliationMessages } from '@perennial/messages/delivery/reconciliation';
import { useQuery } from '@tanstack/react-query';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { usePaged } from './paged.tsx';
import { reportQuery } from './queries.ts';

const Part = ({ title, headings, rows }: ReconciliationTable) => {
  const { shown, pager } = usePaged([...rows.entries()]);
  const styleOf = (column: number) =>
    typeof rows[0]?.[column] === 'object'
      ? ({ textAlign: 'end', whiteSpace: 'nowrap' } as const)
      : ({ overflowWrap: 'anywhere', minWidth: 120 } as const);
  return (
    <Stack gap={4}>
      <Text fw={600}>{title}</Text>
      {pager}
      <Table.ScrollContainer minWidth={560} scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}>
        <Table fz="sm" verticalSpacing={6} aria-label={title}>
          <Table.Thead>
            <Table.Tr>
              {headings.map((heading, i) => (
                <Table.Th key={heading} style={styleOf(i)}>
                  {heading}
                </Table.Th>
              ))}
            </Table.Tr>
          </Table.Thead>
          <Table.Tbody>
            {shown.map(([line, row]) => (
              <Table.Tr key={line}>
                {headings.map((heading, i) => (
                  <Table.Td key={heading} style={styleOf(i)}>
                    {entryText(row[i] ?? '')}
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

const Findings = ({ title, lines }: { title: string; lines: string[] }) =>
  lines.length === 0 ? null : (
    <Alert color="orange" role="note" title={title}>
      <List size="sm">
        {[...new Set(lines)].map((line) => (
          <List.Item key={line}>{line}</List.Item>
        ))}
      </List>
    </Alert>
  );

const formats = { pdf: 'PDF', xlsx: 'Excel' };

export const ReconciliationTab = ({ no }: { no: string }) => {
  const t = useMessages(reconciliationMessages);
  const locale = useLocale();
  const { can } = useMe();
  const { data, error, refetch } = useQuery(reportQuery(no));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  const reconciliation = data.document.report?.reconciliation as Reconciliation | undefined;
  if (!reconciliation) return <Empty title={t('pending')} />;
  const reader: Reader = { locale, evidence: ({ evidence }) => evidence };
  const differences = differencesIn(reconciliation, reader);
  const { totals = [], details = [] } = Object.groupBy(
    reconciliationTables(reconciliation, reader),
    ({ id }) => (id === 'totals' ? 'totals' : 'details'),
  );
  return (
    <Stack>
      {reconciliation.load === 'load' ? null : <Text size="sm">{t('rehearsed')}</Text>}
      {can('report.export') ? (
        <Group gap="md">
          {Object.entries(formats).map(([format, name]) => (
            <Anchor
              key={format}
              size="sm"
              href={`/exports/reconciliation.${format}?run=${encodeURIComponent(no)}&lang=${locale}`}
              download
            >
              {`${t('title')} ${name}`}
            </Anchor>
          ))}
        </Group>
      ) : null}
      <Findings title={t('limits')} lines={limitsIn(reconciliation, reader)} />
      {totals.map((table) => (
        <Part key={table.id} {...table} />
      ))}
      {differences.length === 0 ? <Text size="sm">{t('noDifferences')}</Text> : null}
      <Findings title={t('differences')} lines={differences} />
      {details.map((table) => (
        <Part key={table.id} {...table} />
      ))}
    </Stack>
  );
};
