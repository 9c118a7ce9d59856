/** Imports a calendar file: first a preview of the impact, then, with a reason, the import itself. */

import { Alert, Stack, Text } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useT } from '../../../i18n/hooks.ts';
import { type Form, given as filledIn, type Values } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { ChangedDates } from './dates.tsx';
import { ImpactTable } from './impact.tsx';
import { type CalendarImport as Import, type ImportResult, importCalendar } from './queries.ts';

export const CalendarImport = ({ id, onClose }: { id: string; onClose: () => void }) => {
  const t = useT();
  const reason = t('common.reason');
  const client = useQueryClient();
  const [given, setGiven] = useState<Import>();
  const [planned, setPlanned] = useState<ImportResult>();
  const [applied, setApplied] = useState<ImportResult>();
  const [file, setFile] = useState<File | null>(null);
  const when = ({ of }: Values): boolean => of === 'holidays';
  const fileForm: Form<Omit<Import, 'file'>> = {
    fields: [
      {
        kind: 'choice',
        name: 'of',
        label: t('calendarImport.contents'),
        choices: (['holidays', 'calendar'] as const).map((value) => ({
          value,
          label: t(`calendarImport.${value}`),
        })),
        initially: 'holidays',
      },
      {
        kind: 'file',
        name: 'upload',
        label: t('calendarImport.file'),
        accept: '.csv,.tsv,.txt,.xlsx,.ics,.json,.yaml,.yml',
        onFile: setFile,
      },
      {
        kind: 'choice',
        name: 'mode',
        label: t('calendarImport.mode'),
        choices: (['update', 'add', 'replace'] as const).map((value) => ({
          value,
          label: t(`calendarImport.${value}`),
        })),
        initially: 'update',
        when,
      },
      { kind: 'line', name: 'year', label: t('calendarImport.year'), optional: true, half: true, when },
      { kind: 'line', name: 'encoding', label: t('common.encoding'), optional: true, half: true, when },
    ],
    bodyOf: (values) => {
      if (!when(values)) return { id, of: 'calendar', options: {} };
      const mode = { add: `${values.mode === 'add'}`, replace: `${values.mode === 'replace'}` };
      const { year, ...more } = filledIn(values, 'year', 'encoding');
      return { id, of: 'holidays', options: { ...mode, ...more, ...(year && { year: Number(year) }) } };
    },
  };
  if (applied)
    return <Alert role="status">{t('calendarImport.done', { version: applied.calendar.version })}</Alert>;
  if (given && planned)
    return (
      <Stack>
        <Text size="sm">
          {planned.created
            ? t('calendarImport.nextVersion', { version: planned.calendar.version })
            : t('calendarImport.unchanged')}
        </Text>
        <ChangedDates planned={planned} />
        {planned.created ? (
          <>
            <ImpactTable impact={planned} />
            <FieldsForm
              form={{
                fields: [{ kind: 'line', name: 'reason', label: reason }],
                bodyOf: (values) => ({ reason: values.reason ?? '' }),
              }}
              button={t('common.import')}
              send={(body) => importCalendar(given, body.reason)}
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
      button={t('calendarImport.preview')}
      send={async (choices) => {
        if (!file) throw new Error(t('common.chooseAFile'));
        setGiven({ ...choices, file });
        return importCalendar({ ...choices, file });
      }}
      onDone={setPlanned}
      onBack={onClose}
    />
  );
};
