/** The records a figure is made of, each with what it adds, and a link to where it can be read. */
import { Button, Group, ScrollArea, Text } from '@mantine/core';
import { serviceNames } from '@perennial/domain/entitlement/service-names';
import { faultName } from '@perennial/i18n/quarterly-report/names';
import type { QuarterlyWord } from '@perennial/i18n/quarterly-report/words';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Instant } from '../../parts/instant.tsx';
import { useNumber } from '../../parts/number.ts';
import { Failed, Loading } from '../../parts/state.tsx';
import { SubjectLink } from '../../parts/subject-link.tsx';
import { useClockName } from '../../words/clocks.ts';
import { useLang, useWords } from '../../words/lang.tsx';
import { useSay } from '../../words/names.ts';
import { pseudo, words } from '../../words/words.ts';
import { useMe } from '../identity/me.ts';
import { useNameOf } from '../register/directory.ts';
import { LevelBadge } from '../ticket/level-badge.tsx';
import { useFigureText, useReportWord } from './format.ts';
import { type Evidence as Answer, evidenceQuery, fileOf } from './queries.ts';
import { Rows } from './rows.tsx';

const said = words({
  records: [(n: string) => `${n} 条记录`, (n: string) => `${n} records`],
  first: [
    (n: string, all: string) => `前 ${n} 条，共 ${all} 条；文件包含全部`,
    (n: string, all: string) => `the first ${n} of ${all}; the files hold all of them`,
  ],
  none: ['没有记录', 'There is no record'],
  yes: ['是', 'yes'],
  no: ['否', 'no'],
});

type Row = Answer['items'][number];
/** Shown where some row has the field. */
type Column = { word: QuarterlyWord; field: keyof Row; cell: (row: Row) => ReactNode };

const typeOf = (id: string): string => (/^T-\d+$/.test(id) ? 'ticket' : 'record');

const useColumns = (isMoney: boolean): Column[] => {
  const w = useWords(said);
  const clockName = useClockName();
  const nameOf = useNameOf();
  const say = useSay();
  const { lang } = useLang();
  const text = useFigureText();
  const fault = (id: NonNullable<Row['class']>): string =>
    lang === 'pseudo' ? pseudo(faultName('en', id)) : faultName(lang, id);
  return [
    { word: 'record', field: 'id', cell: ({ id }) => <SubjectLink type={typeOf(id)} id={id} /> },
    {
      ...{ word: 'when', field: 'at' },
      cell: ({ at }) => (at === undefined ? null : <Instant at={new Date(at).toISOString()} />),
    },
    { word: 'level', field: 'level', cell: ({ level }) => level && <LevelBadge level={level} /> },
    { word: 'module', field: 'module', cell: ({ module }) => nameOf('modules', module) },
    { word: 'faultClass', field: 'class', cell: (row) => row.class && fault(row.class) },
    { word: 'promise', field: 'clock', cell: ({ clock }) => clock && clockName(clock) },
    { word: 'clause', field: 'clause', cell: ({ clause }) => clause },
    { word: 'service', field: 'service', cell: ({ service }) => service && say(serviceNames[service]) },
    {
      ...{ word: 'part', field: 'counts' },
      cell: ({ counts }) => (counts === undefined ? null : counts ? w.yes : w.no),
    },
    {
      ...{ word: isMoney ? 'amount' : 'duration', field: 'amount' },
      cell: ({ amount }) => (amount === undefined ? null : text(isMoney ? 'money' : 'duration', amount)),
    },
  ];
};

export const Evidence = ({ of }: { of: Parameters<typeof evidenceQuery>[0] }) => {
  const w = useWords(said);
  const word = useReportWord();
  const count = useNumber();
  const { lang } = useLang();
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
          {items.length < total ? w.first(count(items.length), count(total)) : w.records(count(total))}
        </Text>
        {can('report.export') ? (
          <Group gap="xs">
            {(['xlsx', 'csv'] as const).map((format) => (
              <Button
                key={format}
                component="a"
                href={fileOf(of, format, lang === 'zh-CN' ? 'zh-CN' : 'en')}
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
          headings={used.map((column) => word(column.word))}
          none={w.none}
          rows={items.map((row, i) => ({ key: `${row.id} ${i}`, cells: used.map(({ cell }) => cell(row)) }))}
        />
      </ScrollArea.Autosize>
    </>
  );
};
