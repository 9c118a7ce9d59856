/** A calendar's new version from a file: first what would move, then, with a reason, the change itself. */
import { Alert, Stack, Text } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { type Form, given as filledIn, type Values } from '../../parts/form/fields.ts';
import { FieldsForm } from '../../parts/form/form.tsx';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { adminWords } from '../admin/words.ts';
import { ChangedDates } from './dates.tsx';
import { ImpactTable } from './impact.tsx';
import {
  type Applied,
  applyImport,
  type CalendarImport as Import,
  type Planned,
  planImport,
} from './queries.ts';

const said = words({
  of: ['文件内容', 'File contents'],
  holidays: ['一年的放假安排', 'Holidays of a year'],
  calendar: ['整个日历', 'The whole calendar'],
  file: ['文件（CSV、Excel、iCalendar、JSON 或 YAML）', 'File (CSV, Excel, iCalendar, JSON or YAML)'],
  mode: ['导入方式', 'Mode'],
  update: ['更新该年度', 'Update the year'],
  add: ['追加日期', 'Add dates'],
  replace: ['强制替换', 'Force replacement'],
  year: ['年份（文件含多个年份时填写）', 'Year (if the file has several)'],
  encoding: ['文件编码（无法识别时填写）', 'Encoding (if it is not detected)'],
  noFile: ['请选择文件', 'Choose a file'],
  look: ['查看影响', 'Show what would move'],
  same: ['文件与现有版本相同，没有变化。', 'The file matches the calendar. Nothing changes.'],
  next: [
    (version: number) => `将生成版本 ${version}。`,
    (version: number) => `This would be version ${version}.`,
  ],
  apply: ['导入', 'Import'],
  done: [
    (version: number) => `版本 ${version} 已生效，未关闭工单的时限随之重算。`,
    (version: number) => `Version ${version} is in effect. Open tickets are being recalculated.`,
  ],
});

export const CalendarImport = ({ id, onClose }: { id: string; onClose: () => void }) => {
  const w = useWords(said);
  const { reason } = useWords(adminWords);
  const client = useQueryClient();
  const [given, setGiven] = useState<Import>();
  const [planned, setPlanned] = useState<Planned>();
  const [applied, setApplied] = useState<Applied>();
  const [file, setFile] = useState<File | null>(null);
  const when = ({ of }: Values): boolean => of === 'holidays';
  const fileForm: Form<Omit<Import, 'file'>> = {
    fields: [
      {
        kind: 'choice',
        name: 'of',
        label: w.of,
        choices: (['holidays', 'calendar'] as const).map((value) => ({ value, label: w[value] })),
        initially: 'holidays',
      },
      {
        kind: 'file',
        name: 'upload',
        label: w.file,
        accept: '.csv,.tsv,.txt,.xlsx,.ics,.json,.yaml,.yml',
        onFile: setFile,
      },
      {
        kind: 'choice',
        name: 'mode',
        label: w.mode,
        choices: (['update', 'add', 'replace'] as const).map((value) => ({ value, label: w[value] })),
        initially: 'update',
        when,
      },
      { kind: 'line', name: 'year', label: w.year, optional: true, half: true, when },
      { kind: 'line', name: 'encoding', label: w.encoding, optional: true, half: true, when },
    ],
    bodyOf: (values) => {
      if (!when(values)) return { id, of: 'calendar', options: {} };
      const mode = { add: `${values.mode === 'add'}`, replace: `${values.mode === 'replace'}` };
      return { id, of: 'holidays', options: { ...mode, ...filledIn(values, 'year', 'encoding') } };
    },
  };
  if (applied) return <Alert role="status">{w.done(applied.calendar.version)}</Alert>;
  if (given && planned)
    return (
      <Stack>
        <Text size="sm">{planned.created ? w.next(planned.calendar.version) : w.same}</Text>
        <ChangedDates planned={planned} />
        {planned.created ? (
          <>
            <ImpactTable impact={planned} />
            <FieldsForm
              form={{
                fields: [{ kind: 'line', name: 'reason', label: reason }],
                bodyOf: (values) => ({ reason: values.reason ?? '' }),
              }}
              button={w.apply}
              send={(body) => applyImport(given, body.reason)}
              onDone={(answer) => {
                setApplied(answer);
                void client.invalidateQueries({ queryKey: ['admin', 'calendars'] });
              }}
              onBack={() => {
                setPlanned(undefined);
                setFile(null);
              }}
            />
          </>
        ) : null}
      </Stack>
    );
  return (
    <FieldsForm
      form={fileForm}
      button={w.look}
      send={async (choices) => {
        if (!file) throw new Error(w.noFile);
        setGiven({ ...choices, file });
        return planImport({ ...choices, file });
      }}
      onDone={setPlanned}
      onBack={onClose}
    />
  );
};
