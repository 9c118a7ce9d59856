/** The files of a message that has not been sent yet. */
import { Button, CloseButton, FileButton, Loader, Text } from '@mantine/core';
import type { MessageAttachment } from '@perennial/domain/desk/ticket/message/rules';
import { IconFile, IconPaperclip } from '@tabler/icons-react';
import { useRef } from 'react';
import { useT } from '../../../../i18n/hooks.ts';
import { icon } from '../look.ts';
import classes from './files.module.css';
import { FileLabel } from './files.tsx';
import { localPreviews, type Uploads } from './use-uploads.ts';

export const AttachButton = ({ uploads, variant = 'subtle' }: { uploads: Uploads; variant?: string }) => {
  const t = useT();
  const reset = useRef<() => void>(null);
  return (
    <FileButton
      multiple
      resetRef={reset}
      onChange={(files) => {
        uploads.add(files);
        // Otherwise the same file cannot be chosen again.
        reset.current?.();
      }}
    >
      {(props) => (
        <Button
          {...props}
          size="xs"
          px={8}
          variant={variant}
          color="gray"
          c="dimmed"
          leftSection={<IconPaperclip {...icon} />}
        >
          {t('files.attach')}
        </Button>
      )}
    </FileButton>
  );
};

type Props = {
  files: readonly MessageAttachment[];
  uploads: Uploads;
  onChange: (files: MessageAttachment[]) => void;
};

export const PendingFiles = ({ files, uploads: { pending, errors }, onChange }: Props) => {
  const t = useT();
  return (
    <>
      {files.length + pending > 0 ? (
        <ul className={classes.list} aria-label={t('files.title')}>
          {files.map((file) => (
            <li key={file.sha256} className={classes.file}>
              {localPreviews.has(file.sha256) ? (
                <img src={localPreviews.get(file.sha256)} alt="" />
              ) : (
                <IconFile {...icon} />
              )}
              <FileLabel file={file} />
              <CloseButton
                size={24}
                aria-label={t('ticket.remove', { name: file.name })}
                onClick={() => onChange(files.filter((other) => other !== file))}
              />
            </li>
          ))}
          {pending > 0 ? (
            <li className={classes.file}>
              <Loader size={14} />
              <span role="status">{t('files.uploading', { n: pending })}</span>
            </li>
          ) : null}
        </ul>
      ) : null}
      {errors.map((error) => (
        <Text key={error} size="xs" c="red" role="alert">
          {error}
        </Text>
      ))}
    </>
  );
};
