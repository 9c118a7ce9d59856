/** The files of a message: previews of images, and links to the others. */
import { Anchor, Image, Stack, UnstyledButton } from '@mantine/core';
import type { MessageAttachment } from '@perennial/domain/desk/ticket/message/rules';
import { IconFile } from '@tabler/icons-react';
import { useState } from 'react';
import { useMe } from '../../../../api/me.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { Dialog } from '../../../../parts/dialog.tsx';
import { icon } from '../look.ts';
import classes from './files.module.css';
import { isImage } from './use-uploads.ts';

const sizeOf = (bytes: number): string =>
  bytes < 1024 * 1024 ? `${Math.ceil(bytes / 1024)} kB` : `${(bytes / 1024 / 1024).toFixed(1)} MB`;

export const FileLabel = ({ file }: { file: MessageAttachment }) => (
  <>
    <span className={classes.name} translate="no" title={file.name}>
      {file.name}
    </span>
    <span className={classes.size} translate="no">
      {sizeOf(file.bytes)}
    </span>
  </>
);

export const Files = ({ no, files }: { no: string; files: readonly MessageAttachment[] }) => {
  const t = useT();
  const mayRead = useMe().can('attachment.read');
  const [shown, setShown] = useState<MessageAttachment>();
  const urlOf = ({ sha256 }: MessageAttachment): string => `/v1/tickets/${no}/attachments/${sha256}`;
  if (files.length === 0) return null;
  return (
    <>
      <ul className={classes.list} aria-label={t('files.title')}>
        {files.map((file) => (
          <li key={file.sha256} style={{ maxWidth: '100%' }}>
            {mayRead && isImage(file.type) ? (
              <UnstyledButton className={classes.preview} onClick={() => setShown(file)}>
                <img src={urlOf(file)} alt="" loading="lazy" />
                <span className={classes.file}>
                  <FileLabel file={file} />
                </span>
              </UnstyledButton>
            ) : (
              <a className={classes.file} href={mayRead ? urlOf(file) : undefined} download={file.name}>
                <IconFile {...icon} />
                <FileLabel file={file} />
              </a>
            )}
          </li>
        ))}
      </ul>
      <Dialog
        opened={shown !== undefined}
        onClose={() => setShown(undefined)}
        title={shown?.name}
        size="auto"
      >
        {shown ? (
          <Stack gap="xs" align="flex-start">
            <Image src={urlOf(shown)} alt={shown.name} mah="75vh" w="auto" maw="100%" fit="contain" />
            <Anchor size="sm" href={urlOf(shown)} download={shown.name}>
              {t('files.download')}
            </Anchor>
          </Stack>
        ) : null}
      </Dialog>
    </>
  );
};
