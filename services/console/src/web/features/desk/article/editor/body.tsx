/** The Markdown field, with a preview and with images by paste, drop or file dialog. */

import { Button, FileButton, Group, Paper, SegmentedControl, Stack, Textarea } from '@mantine/core';
import { imageTypes, maxBodyLength } from '@perennial/domain/desk/article/rules';
import { IconPhoto } from '@tabler/icons-react';
import { useMutation } from '@tanstack/react-query';
import { type SyntheticEvent, useRef, useState } from 'react';
import { useMe } from '../../../../api/me.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { storeFile } from '../../../../parts/form/upload.ts';
import { errorText } from '../../../../parts/state.tsx';
import { Markdown } from '../markdown.tsx';

type Props = {
  body: string;
  lang: string;
  /** The article's number, once it has one. */
  no: string | undefined;
  error: string | undefined;
  onChange: (change: (old: string) => string) => void;
};

export const BodyField = ({ body, lang, no, error, onChange }: Props) => {
  const t = useT();
  // Administrators cannot read attachments, so they preview only the images that the article already has.
  const images = useMe().can('attachment.read') ? '/v1/attachments' : `/v1/articles/${no}/images`;
  const field = useRef<HTMLTextAreaElement>(null);
  const [mode, setMode] = useState('write');
  const upload = useMutation({
    mutationFn: async (files: File[]) => {
      for (const file of files) {
        const image = `\n![${file.name.replace(/[[\]\\]/g, ' ')}](attachment:${await storeFile(file)})\n`;
        const at = field.current?.selectionEnd ?? Number.POSITIVE_INFINITY;
        onChange((old) => old.slice(0, at) + image + old.slice(at));
      }
    },
  });
  const take = (event: SyntheticEvent, data: DataTransfer): void => {
    const files = [...data.files].filter(({ type }) => imageTypes.includes(type));
    // Word and Excel put a picture of the selection beside its text.
    if (files.length === 0 || data.types.includes('text/plain')) return;
    event.preventDefault();
    upload.mutate(files);
  };
  return (
    <Stack gap="xs">
      <Group justify="space-between">
        <SegmentedControl
          size="xs"
          value={mode}
          onChange={setMode}
          data={[
            { value: 'write', label: t('article.write') },
            { value: 'preview', label: t('article.preview') },
          ]}
        />
        <FileButton multiple accept={imageTypes.join()} onChange={upload.mutate}>
          {(button) => (
            <Button
              {...button}
              size="xs"
              variant="default"
              loading={upload.isPending}
              leftSection={<IconPhoto size={16} stroke={1.75} aria-hidden />}
            >
              {t('article.addImage')}
            </Button>
          )}
        </FileButton>
      </Group>
      {mode === 'write' ? (
        <Textarea
          ref={field}
          aria-label={t('article.body')}
          description={t('article.bodyHint', { max: maxBodyLength })}
          inputWrapperOrder={['input', 'description', 'error']}
          required
          rows={22}
          resize="vertical"
          styles={{ input: { lineHeight: 1.7 } }}
          value={body}
          error={upload.error ? errorText(upload.error, t) : error}
          onChange={({ target: { value } }) => onChange(() => value)}
          onPaste={(event) => take(event, event.clipboardData)}
          onDrop={(event) => take(event, event.dataTransfer)}
        />
      ) : (
        <Paper withBorder p="lg" mih={320}>
          <Markdown text={body} lang={lang} images={images} />
        </Paper>
      )}
    </Stack>
  );
};
