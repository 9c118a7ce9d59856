/** The records behind a metric. */

import { Button, Group, ScrollArea, Text } from '@mantine/core';
import type { QuarterlyCode } from '@perennial/messages/contracts/quarterly-report';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useClockName, useLocale, useT } from '../../../i18n/hooks.ts';
import { Instant } from '../../../parts/instant.tsx';
import { LevelBadge } from '../../../parts/level-badge.tsx';
import { useNumber } from '../../../parts/number.ts';
import { Rows } from '../../../parts/report-table.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { useFigureText, useReportT } from './format.ts';
import { type Evidence as Answer, evidenceQuery, fileOf } from './queries.ts';

type Row = Answer['items'][number];
/** A column is shown only if some row has the field. */
type Column = { code: QuarterlyCode; field: keyof Row; cell: (row: Row) => ReactNode };

const typeOf = (id: string): string => {
  if (id.startsWith('SV-')) return 'survey';
  return /^T-\d+$/.test(id) ? 'ticket' : 'record';
};

const useColumns = (isMoney: boolean): Column[] => {
  const t = useT();
  const clockName = useClockName();
  const nameOf = useNameOf();
  const text = useFigureText();
  const fault = (id: NonNullable<Row['class']>): string => t(`category.${id}`);
  return [
    { code: 'record', field: 'id', cell: ({ id }) => <SubjectLink type={typeOf(id)} id={id} /> },
    {
      code: 'time',
      field: 'at',
      cell: ({ at }) => (at === undefined ? null : <Instant at={new Date(at).toISOString()} />),
    },
    { code: 'level', field: 'level', cell: ({ level }) => level && <LevelBadge level={level} /> },
    { code: 'module', field: 'module', cell: ({ module }) => nameOf('modules', module) },
    { code: 'faultClass', field: 'class', cell: (row) => row.class && fault(row.class) },
    {
      code: 'resolvedByAnswer',
      field: 'answered',
      cell: ({ answered }) => answered && t('reportEvidence.yes'),
    },
    { code: 'slaTarget', field: 'clock', cell: ({ clock }) => clock && clockName(clock) },
    { code: 'clause', field: 'clause', cell: ({ clause }) => clause },
    { code: 'service', field: 'service', cell: ({ service }) => service && t(`service.${service}`) },
    {
      code: 'counted',
      field: 'counts',
      cell: ({ counts }) =>
        counts === undefined ? null : counts ? t('reportEvidence.yes') : t('reportEvidence.no'),
    },
    {
      code: isMoney ? 'amount' : 'duration',
      field: 'amount',
      cell: ({ amount }) => (amount === undefined ? null : text(isMoney ? 'money' : 'duration', amount)),
    },
  ];
};

export const Evidence = ({ of }: { of: Parameters<typeof evidenceQuery>[0] }) => {
  const t = useT();
  const tReport = useReportT();
  const count = useNumber();
  const locale = useLocale();
  const { can } = useMe();
  const isMoney = of.figure === 'service-credits' || of.figure === 'services-used';
  const columns = useColumns(isMoney);
  const { data, error, refetch } = useQuery(evidenceQuery(of));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  const { items, total } = data;
  const used = columns.filter(({ field }) => items.some((row) => row[field] !== undefined));
  return (
    <>
      <Group justify="space-between">
        <Text size="sm" c="dimmed">
          {items.length < total
            ? t('reportEvidence.truncated', { n: count(items.length), all: count(total) })
            : t('common.records', { n: total })}
        </Text>
        {can('report.export') ? (
          <Group gap="xs">
            {(['xlsx', 'csv'] as const).map((format) => (
              <Button
                key={format}
                component="a"
                href={fileOf(of, format, locale)}
                size="compact-xs"
                variant="default"
                translate="no"
              >
                {format === 'xlsx' ? 'Excel' : 'CSV'}
              </Button>
            ))}
          </Group>
        ) : null}
      </Group>
      <ScrollArea.Autosize mah={420} viewportProps={{ tabIndex: 0 }}>
        <Rows
          headings={used.map((column) => tReport(column.code))}
          none={t('reportEvidence.empty')}
          rows={items.map((row, i) => ({ key: `${row.id} ${i}`, cells: used.map(({ cell }) => cell(row)) }))}
        />
      </ScrollArea.Autosize>
    </>
  );
};
