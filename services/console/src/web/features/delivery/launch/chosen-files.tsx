/** Files that a form uploads when it is submitted, and not before. */
import { CloseButton, Group, Text } from '@mantine/core';
import { planFormMessages } from '@perennial/messages/delivery/plan-form';
import { useMessages } from '../../../i18n/hooks.ts';
import { FileDrop } from './file-drop.tsx';

type Props = { files: readonly File[]; onChange: (files: File[]) => void };

export const ChosenFiles = ({ files, onChange }: Props) => {
  const p = useMessages(planFormMessages);
  const others = (some: readonly File[]): File[] =>
    files.filter(({ name }) => some.every((one) => one.name !== name));
  return (
    <FileDrop onFiles={(added) => onChange([...others(added), ...added])}>
      {files.map((file) => (
        <Group key={file.name} gap={4}>
          <Text size="sm" translate="no">
            {file.name}
          </Text>
          <CloseButton
            size="sm"
            aria-label={p('removeEntry', { table: file.name })}
            onClick={() => onChange(others([file]))}
          />
        </Group>
      ))}
    </FileDrop>
  );
};
