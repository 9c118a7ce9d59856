/** Reads a session's results from a file, and records them after a preview. */
import { Table, Text } from '@mantine/core';
import type { TrainingResultsImport } from '@perennial/client/client';
import { trainingMessages, trainingPages } from '@perennial/features/quality/training/messages';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '../../../api/client.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';

type PreviewProps = { no: string; read: TrainingResultsImport; close: () => void };

const Preview = ({ no, read: { results, ignored }, close }: PreviewProps) => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const client = useQueryClient();
  const body = results.map(({ name, score }) => [name, score ?? s('result.absent')]);
  return (
    <FieldsForm
      intro={
        <>
          <Text size="sm">{s('results.import.check')}</Text>
          <Table fz="sm" data={{ head: [r('field.person'), r('field.score')], body }} />
          {ignored.map((note) => (
            <Text key={note} size="xs" c="dimmed">
              {note}
            </Text>
          ))}
        </>
      }
      form={{
        fields: [],
        bodyOf: () => ({ results: results.map(({ person, score }) => ({ person, score })) }),
      }}
      button={s('results')}
      edits={`training-session/${no}`}
      send={(scores, _key, ifMatch) =>
        api.post('/v1/training-sessions/{no}/results', { ifMatch, params: { no }, body: scores })
      }
      onBack={close}
      onDone={() => {
        void client.invalidateQueries({ queryKey: ['training'] });
        close();
      }}
    />
  );
};

export const ImportResults = ({ no }: { no: string }) => {
  const t = useT();
  const s = useMessages(trainingPages);
  const [file, setFile] = useState<File | null>(null);
  return (
    <DialogButton
      label={s('results.import')}
      submit={t('registerImport.preview')}
      intro={<Text size="sm">{s('results.import.about')}</Text>}
      form={{
        fields: [
          {
            kind: 'file',
            name: 'upload',
            label: s('results.import.file'),
            accept: '.csv,.tsv,.txt,.xlsx',
            onFile: setFile,
          },
          { kind: 'line', name: 'sheet', label: t('registerImport.sheet'), optional: true, half: true },
          { kind: 'line', name: 'encoding', label: t('common.encoding'), optional: true, half: true },
        ],
        bodyOf: (values) => given(values, 'sheet', 'encoding'),
      }}
      send={async (options) => {
        if (!file) throw new Error(t('common.chooseAFile'));
        return api.post('/v1/training-sessions/{no}/results/import', {
          params: { no },
          query: { ...options, dryRun: 'true' },
          body: file,
          headers: { 'Content-Type': 'text/csv' },
        });
      }}
      answer={(read, close) => <Preview no={no} read={read} close={close} />}
      changes={['training']}
    />
  );
};
