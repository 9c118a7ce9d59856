import {
  Checkbox,
  FileInput,
  Input,
  Loader,
  PasswordInput,
  SegmentedControl,
  Select,
  Stack,
  Text,
  Textarea,
  TextInput,
} from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { type KeyboardEvent, useId } from 'react';
import { type Kind, useEntries } from '../../api/directory.ts';
import type { Choice, Field } from './fields.ts';
import { storeFile } from './upload.ts';

type Props = {
  field: Field;
  required: boolean;
  value: string;
  fault?: string | undefined;
  onChange: (value: string) => void;
};

const PickInput = ({
  field,
  required,
  value,
  fault,
  onChange,
  data,
}: Props & { data: readonly Choice[] }) => (
  <Select
    label={field.label}
    required={required}
    data={[...data]}
    value={value === '' ? null : value}
    onChange={(chosen) => onChange(chosen ?? '')}
    error={fault}
    searchable
    clearable
  />
);

const EntryInput = ({ of, ...props }: Props & { of: Kind }) => (
  <PickInput {...props} data={useEntries(of).map(({ id, name }) => ({ value: id, label: name }))} />
);

/** If one upload fails, no file is attached. */
const FilesInput = ({ field, required, fault, onChange }: Props) => {
  const { mutate, error, isPending } = useMutation({
    mutationFn: (files: File[]) => Promise.all(files.map(storeFile)),
  });
  return (
    <FileInput
      multiple
      clearable
      label={field.label}
      required={required}
      rightSection={isPending ? <Loader size="xs" /> : undefined}
      error={fault ?? error?.message}
      onChange={(files) => {
        onChange('');
        mutate(files, { onSuccess: (hashes) => onChange(hashes.join('\n')) });
      }}
    />
  );
};

/**
 * Mantine's focus trap handles Tab in a date field with a timer. On a busy machine the timer fires after a second Tab
 * and moves the focus from the submit button to "Back", where Enter discards the input. The trap is not needed here,
 * because a date is never the first or last control of a dialog.
 */
const leaveTabToBrowser = (event: KeyboardEvent): void => {
  if (event.key === 'Tab') event.stopPropagation();
};

export const FieldInput = ({ field, required, value, fault, onChange }: Props) => {
  const id = useId();
  const props = { field, required, value, fault, onChange };
  if (field.kind === 'entry') return <EntryInput {...props} of={field.of} />;
  if (field.kind === 'pick') return <PickInput {...props} data={field.choices} />;
  if (field.kind === 'files') return <FilesInput {...props} />;
  if (field.kind === 'file')
    return (
      <FileInput
        clearable
        accept={field.accept}
        label={field.label}
        required={required}
        error={fault}
        onChange={(file) => {
          field.onFile(file);
          onChange(file?.name ?? '');
        }}
      />
    );
  if (field.kind === 'choice')
    return (
      <Stack gap={4}>
        <Input.Label id={id} labelElement="div">
          {field.label}
        </Input.Label>
        <SegmentedControl
          aria-labelledby={id}
          data={[...field.choices]}
          value={value}
          onChange={onChange}
          styles={{
            root: { flexWrap: 'wrap' },
            control: { flex: '1 1 auto' },
            label: { whiteSpace: 'normal' },
          }}
        />
        {fault === undefined ? null : (
          <Text size="xs" c="red" role="alert">
            {fault}
          </Text>
        )}
      </Stack>
    );
  if (field.kind === 'checks')
    return (
      <Checkbox.Group
        label={field.label}
        value={value.split('\n')}
        onChange={(ticked) => onChange(ticked.filter(Boolean).join('\n'))}
        error={fault}
      >
        <Stack gap="xs" mt="xs">
          {field.choices.map((choice) => (
            <Checkbox key={choice.value} required {...choice} />
          ))}
        </Stack>
      </Checkbox.Group>
    );
  const common = {
    label: field.label,
    value,
    required,
    error: fault,
    onChange: (event: { currentTarget: { value: string } }) => onChange(event.currentTarget.value),
  };
  if (field.kind === 'text') return <Textarea autosize minRows={3} maxRows={12} {...common} />;
  if (field.kind === 'password') return <PasswordInput autoComplete="current-password" {...common} />;
  if (field.kind === 'code')
    return (
      <TextInput
        inputMode="numeric"
        autoComplete="one-time-code"
        pattern="[0-9]{6}"
        maxLength={6}
        {...common}
      />
    );
  if (field.kind === 'line') return <TextInput type="text" {...common} />;
  const types: Record<typeof field.kind, string> = { instant: 'datetime-local', date: 'date' };
  return <TextInput type={types[field.kind]} onKeyDown={leaveTabToBrowser} {...common} />;
};
