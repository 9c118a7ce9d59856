/** The form that reports a manual step, or corrects its result. */

import { Code, Text } from '@mantine/core';
import type { ManualTask, SiteTasks } from '@perennial/client/client';
import { takesResultFile } from '@perennial/domain/delivery/upgrade/manual/rules';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { useMutation } from '@tanstack/react-query';
import { api, postForm } from '../../../api/client.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { type Field, given, linesOf, type Values } from '../../../parts/form/fields.ts';
import { FieldsForm, Refusal } from '../../../parts/form/form.tsx';
import { storeFile } from '../../../parts/form/upload.ts';

type Props = { of: SiteTasks; task: ManualTask; isCorrection?: boolean; onDone: (next: SiteTasks) => void };

export const wrapped = { whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' } as const;

/** The text font supplies the Chinese characters. */
export const codeStyle = {
  whiteSpace: 'pre-wrap',
  overflowWrap: 'anywhere',
  fontFamily: 'var(--mantine-font-family-monospace), var(--font-text)',
} as const;

const isDone = ({ result }: Values): boolean => result !== 'failed';

export const TaskForm = ({
  of: { upgrade: no, site, reports },
  task,
  isCorrection = false,
  onDone,
}: Props) => {
  const m = useMessages(manualStepMessages);
  const { kind, number, mayReport } = task;
  const upload = useMutation({
    mutationKey: ['form-upload'],
    mutationFn: async (chosen: File) => {
      const query = { sha256: await storeFile(chosen), name: chosen.name };
      const read = await api.get('/v1/upgrades/{no}/sites/{site}/result-preview', {
        params: { no, site },
        query,
      });
      return { ...read, file: { ...query, modifiedAt: chosen.lastModified } };
    },
  });
  const { file, rowCount = 0, preview } = upload.data ?? {};
  const isRepeat = reports.some(({ reported }) =>
    reported.files.some(({ sha256, name }) => sha256 === file?.sha256 && name === file.name),
  );
  const takesFile = (values: Values): boolean => takesResultFile(kind) && isDone(values);
  const takesValue = kind === 'version' || kind === 'copy';
  const fields: Field[] = [
    {
      kind: 'radios',
      name: 'result',
      label: m('result'),
      choices: choicesOf(mayReport, (result) => m(result, { kind })),
      // A step that needs no other input has no default, so that a second tap cannot pass the next one.
      initially: takesValue || takesResultFile(kind) ? mayReport[0] : undefined,
    },
    {
      kind: 'line',
      name: 'value',
      label: m(kind === 'copy' ? 'location' : 'version'),
      when: (values) => takesValue && isDone(values),
    },
    {
      kind: 'file',
      name: 'file',
      label: m('file'),
      hint: m('fileHint'),
      accept: '.csv,.tsv,.txt,.rpt,.xlsx',
      onFile: (chosen) => (chosen ? upload.mutate(chosen) : upload.reset()),
      when: takesFile,
    },
    {
      kind: 'slot',
      name: 'preview',
      label: '',
      when: (values) => takesFile(values) && (upload.isError || upload.isSuccess),
      render: () =>
        upload.error ? (
          <Refusal error={upload.error} />
        ) : (
          <>
            <Text size="sm">{m('preview', { count: rowCount })}</Text>
            <Code block translate="no" style={codeStyle}>
              {preview?.map((row) => row.join(' | ')).join('\n')}
            </Code>
          </>
        ),
    },
    {
      kind: 'flag',
      name: 'isFresh',
      label: m('isFresh'),
      when: (values) => kind === 'compare' && isRepeat && isDone(values),
    },
    {
      kind: 'text',
      name: 'note',
      label: m(isCorrection ? 'why' : 'note'),
      optional: (values) => !isCorrection && isDone(values),
    },
    { kind: 'files', name: 'attachments', label: m('attachments'), optional: true },
  ];
  const bodyOf = (values: Values) => ({
    ...given(values, 'result', 'note'),
    ...(isDone(values) && { ...given(values, 'value'), file, isFresh: Boolean(values.isFresh) }),
    attachments: linesOf(values.attachments),
  });
  return (
    <FieldsForm
      form={{ fields, bodyOf }}
      button={m(isCorrection ? 'submitCorrection' : 'submit')}
      draftName={`${number}`}
      send={(body, idempotencyKey) =>
        postForm('/v1/upgrades/{no}/sites/{site}/tasks/{number}/submit', {
          params: { no, site, number: `${number}` },
          body,
          idempotencyKey,
        })
      }
      onDone={onDone}
    />
  );
};
