/** The exported files that plans can read as `upload:NAME`. */
import { Badge, Button, Code, FileButton, Group, Progress, Stack, Text, TextInput } from '@mantine/core';
import type { MigrationUpload } from '@perennial/client/client';
import { sendInParts } from '@perennial/domain/migration/upload/parts';
import { deliveryMessages } from '@perennial/messages/delivery';
import { queryOptions, useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api, postForm } from '../../api/client.ts';
import { useMessages, useT } from '../../i18n/hooks.ts';
import { bind } from '../../parts/form/bind.ts';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { Refusal } from '../../parts/form/form.tsx';
import { Section } from '../../parts/section.tsx';
import { Failed } from '../../parts/state.tsx';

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

/** With `only`, the files of that upload are listed, and new ones go there by default. */
export const SourceUploads = ({ only }: { only?: string }) => {
  const d = useMessages(deliveryMessages);
  const { data, error, refetch } = useQuery(uploadsQuery);
  const [upload, setUpload] = useState(only ?? '');
  const [percent, setPercent] = useState(0);
  const sending = useMutation({
    mutationFn: async (files: File[]) => {
      const total = files.reduce((sum, { size }) => sum + size, 0) || 1;
      const headers = { 'Content-Type': 'application/octet-stream' };
      setPercent(0);
      for (const file of files)
        await sendInParts(file.name, file, async (query, body) => {
          const stored = await api.post('/v1/migration-uploads', {
            query: { ...query, upload },
            body,
            headers,
          });
          setPercent((before) => before + (100 * body.size) / total);
          return stored;
        });
    },
    onSettled: () => refetch(),
  });
  const files = (data?.items ?? []).filter(
    (file) => only === undefined || [only, upload].includes(file.upload),
  );
  return (
    <Section title={d('upload.title')}>
      {error ? <Failed error={error} /> : null}
      {uploadNames(files).map((id) => (
        <Upload key={id} id={id} files={files.filter((file) => file.upload === id)} />
      ))}
      <Group gap="xs" align="flex-end">
        <TextInput
          flex={1}
          size="xs"
          label={d('upload.name')}
          description={d('upload.hint')}
          placeholder="old-erp"
          translate="no"
          value={upload}
          onChange={({ currentTarget }) => setUpload(currentTarget.value.trim())}
        />
        <FileButton key={sending.submittedAt} multiple onChange={sending.mutate}>
          {(props) => (
            <Button
              {...props}
              size="xs"
              variant="default"
              disabled={upload === ''}
              loading={sending.isPending}
            >
              {d('upload.choose')}
            </Button>
          )}
        </FileButton>
      </Group>
      {sending.isPending ? <Progress value={percent} aria-label={d('upload.title')} /> : null}
      {sending.error ? <Refusal error={sending.error} /> : null}
    </Section>
  );
};
