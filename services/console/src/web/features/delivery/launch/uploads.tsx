/** The exported files that plans can read as `upload:NAME`. */
import { Badge, Code, Group, Progress, Stack, Text, TextInput } from '@mantine/core';
import type { MigrationUpload } from '@perennial/client/client';
import { sendInParts } from '@perennial/domain/delivery/migration/upload/parts';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { queryOptions, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api, postForm } from '../../../api/client.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Refusal } from '../../../parts/form/form.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed } from '../../../parts/state.tsx';
import { FileDrop } from './file-drop.tsx';
import { baseName, storedNames } from './sheet-names.ts';

export const uploadsQuery = queryOptions({
  queryKey: ['migration-uploads'],
  queryFn: () => api.get('/v1/migration-uploads'),
});

export const connectionOf = (upload: string): string => `upload:${upload}`;

export const uploadNames = (files: readonly MigrationUpload[] = []): string[] => [
  ...new Set(files.map(({ upload }) => upload)),
];

const Upload = ({ id, files }: { id: string; files: MigrationUpload[] }) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  return (
    <Stack gap={2}>
      <Group gap="xs">
        <Code>{connectionOf(id)}</Code>
        {files.every(({ sha256 }) => sha256) ? null : (
          <Badge size="sm" variant="light" color="red">
            {d('upload.incomplete')}
          </Badge>
        )}
        <DialogButton
          ml="auto"
          label={d('upload.remove')}
          intro={d('upload.removeHint', { id })}
          form={bind([{ kind: 'line', name: 'reason', label: t('common.reason') }], {})}
          send={(body) => postForm('/v1/migration-uploads/{id}/remove', { params: { id }, body })}
          changes={uploadsQuery.queryKey}
        />
      </Group>
      <Text size="sm" c="dimmed" lineClamp={3}>
        {files.map(({ name }) => name).join(', ')}
      </Text>
    </Stack>
  );
};

type Sent = { upload: string; files: readonly File[]; known: readonly string[] };

/** Uploads files, under the `known` names that they resemble. Returns the names that they were stored under. */
export const useSending = () => {
  const client = useQueryClient();
  const [percent, setPercent] = useState(0);
  const sending = useMutation({
    // A form waits for uploads with this key.
    mutationKey: ['form-upload'],
    mutationFn: async ({ upload, files, known }: Sent) => {
      const total = files.reduce((sum, { size }) => sum + size, 0) || 1;
      const headers = { 'Content-Type': 'application/octet-stream' };
      const names = storedNames(
        files.map(({ name }) => name),
        known,
      );
      setPercent(0);
      for (const [i, file] of files.entries())
        await sendInParts(names[i] ?? file.name, file, async (query, body) => {
          const stored = await api.post('/v1/migration-uploads', {
            query: { ...query, upload },
            body,
            headers,
          });
          setPercent((before) => before + (100 * body.size) / total);
          return stored;
        });
      return names;
    },
    onSettled: () => {
      void client.invalidateQueries({ queryKey: ['migration-schemas'] });
      return client.invalidateQueries({ queryKey: uploadsQuery.queryKey });
    },
  });
  return { ...sending, percent };
};

/** Returns a function that puts files in the place of an upload's files with like names. */
export const useReplacingFiles = (): ((upload: string, files: readonly File[]) => Promise<unknown>) => {
  const [client, sending] = [useQueryClient(), useSending()];
  return async (upload, files) => {
    const { items } = await client.fetchQuery(uploadsQuery);
    const known = items.filter((file) => file.upload === upload).map(({ name }) => baseName(name));
    return sending.mutateAsync({ upload, files, known });
  };
};

/** With `only`, just that upload is listed, and new files go there. */
export const SourceUploads = ({ only }: { only?: string | undefined }) => {
  const d = useMessages(deliveryMessages);
  const { data, error } = useQuery(uploadsQuery);
  const [typed, setTyped] = useState('');
  const sending = useSending();
  const upload = only ?? typed;
  const filesOf = (id: string): MigrationUpload[] => data?.items.filter((file) => file.upload === id) ?? [];
  const known = filesOf(upload).map(({ name }) => baseName(name));
  return (
    <Section title={d('upload.title')}>
      {error ? <Failed error={error} /> : null}
      {uploadNames(only ? filesOf(only) : data?.items).map((id) => (
        <Upload key={id} id={id} files={filesOf(id)} />
      ))}
      {only ? null : (
        <TextInput
          size="xs"
          label={d('upload.name')}
          description={d('upload.hint')}
          placeholder="old-erp"
          translate="no"
          value={typed}
          onChange={({ currentTarget }) => setTyped(currentTarget.value.trim())}
        />
      )}
      <FileDrop
        disabled={upload === '' || sending.isPending}
        onFiles={(files) => sending.mutate({ upload, files, known })}
      >
        {sending.data ? (
          <Text size="sm" role="status">
            {d('upload.stored', { names: sending.data.join(', ') })}
          </Text>
        ) : null}
      </FileDrop>
      {sending.isPending ? <Progress value={sending.percent} aria-label={d('upload.title')} /> : null}
      {sending.error ? <Refusal error={sending.error} /> : null}
    </Section>
  );
};
