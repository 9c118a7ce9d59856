import { Button, FileButton, Paper, Stack, Text } from '@mantine/core';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { type DragEvent, type ReactNode, useRef } from 'react';
import { useMessages } from '../../../i18n/hooks.ts';

type Props = { disabled?: boolean; onFiles: (files: File[]) => void; children?: ReactNode };

/** An area that takes dropped or chosen files. */
export const FileDrop = ({ disabled, onFiles, children }: Props) => {
  const d = useMessages(deliveryMessages);
  const reset = useRef<() => void>(null);
  const take = (files: File[]): void => {
    if (!disabled && files.length > 0) onFiles(files);
    // Otherwise a corrected file of the same name could not be chosen again.
    reset.current?.();
  };
  const drop = (event: DragEvent): void => {
    event.preventDefault();
    take([...event.dataTransfer.files]);
  };
  return (
    <Paper
      withBorder
      p="sm"
      style={{ borderStyle: 'dashed' }}
      onDragOver={(event) => event.preventDefault()}
      onDrop={drop}
    >
      <Stack gap={6} align="center">
        <Text size="sm" c="dimmed" ta="center">
          {d('upload.drop')}
        </Text>
        <FileButton multiple resetRef={reset} onChange={take}>
          {(props) => (
            <Button {...props} size="xs" variant="default" disabled={disabled}>
              {d('upload.choose')}
            </Button>
          )}
        </FileButton>
        {children}
      </Stack>
    </Paper>
  );
};
