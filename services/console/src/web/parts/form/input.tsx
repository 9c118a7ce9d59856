import {
  Alert,
  Checkbox,
  FileInput,
  Input,
  type InputWrapperProps,
  Loader,
  MultiSelect,
  type OptionsFilter,
  PasswordInput,
  Radio,
  SegmentedControl,
  Select,
  Stack,
  Text,
  Textarea,
  TextInput,
  Title,
} from '@mantine/core';
import { zoneName } from '@perennial/messages/format/zone';
import { useMutation } from '@tanstack/react-query';
import { type KeyboardEvent, use, useId, useState } from 'react';
import { personLabel, useCustomerPeople } from '../../api/customer-people.ts';
import { type Kind, useEntries } from '../../api/directory.ts';
import { userZone } from '../../api/user-time.ts';
import { useLocale, useT } from '../../i18n/hooks.ts';
import { DemoCredentials } from '../demo/slots.tsx';
import { usePinyin } from '../pinyin.ts';
import { type Choice, linesOf, type InputProps as Props } from './fields.ts';
import { RowsInput } from './rows-input.tsx';
import { PrefillContext, useStart } from './start.ts';
import { storeFile } from './upload.ts';

/** With the hint below, two inputs on one line stay aligned. */
const inputWrapperOrder: InputWrapperProps['inputWrapperOrder'] = ['label', 'input', 'description', 'error'];

const monospace = { input: { fontFamily: 'var(--mantine-font-family-monospace), var(--font-text)' } };

const PickInput = ({
  field,
  required,
  value,
  fault,
  onChange,
  data,
}: Props & { data: readonly Choice[] }) => {
  const chosen = linesOf(value);
  // A stored value that is no longer on offer, such as a deactivated person, stays visible.
  const others = chosen.filter((id) => !data.some((one) => one.value === id));
  const [search, onSearchChange] = useState('');
  const spells = usePinyin(data.some(({ label }) => label === search) ? '' : search);
  const filter: OptionsFilter = ({ options, search: typed, limit }) => {
    const matching = (test: (label: string) => boolean) =>
      options.filter((one) => 'label' in one && test(one.label)).slice(0, limit);
    const literal = matching((label) => label.toLowerCase().includes(typed.trim().toLowerCase()));
    return literal.length > 0 ? literal : matching((label) => spells(label, typed));
  };
  const common = {
    label: field.label,
    description: field.hint,
    error: fault,
    searchable: true,
    limit: 200,
    filter,
    onSearchChange,
    inputWrapperOrder,
    data: [...data, ...others.map((id) => ({ value: id, label: id }))],
  };
  return ['many', 'entries', 'people'].includes(field.kind) ? (
    <MultiSelect
      {...common}
      hidePickedOptions
      withAsterisk={required}
      value={chosen}
      onChange={(ids) => onChange(ids.join('\n'))}
    />
  ) : (
    <Select
      {...common}
      clearable={!required}
      allowDeselect={!required}
      required={required}
      value={value === '' ? null : value}
      onChange={(id) => onChange(id ?? '')}
    />
  );
};

/** A form that was started for a customer offers only their sites. */
const EntryInput = ({ of, assignable, ...props }: Props & { of: Kind; assignable?: boolean }) => {
  const page = use(PrefillContext);
  const { forCustomer = page.customer } = useStart();
  const entries = useEntries(of, assignable, of === 'sites' ? forCustomer : undefined);
  return <PickInput {...props} data={entries.map(({ id, name }) => ({ value: id, label: name }))} />;
};

const PeopleInput = ({ customer, ...props }: Props & { customer: string | undefined }) => {
  const staff = useEntries('people').map(({ id, name }) => ({ value: id, label: name }));
  const { data = [], error } = useCustomerPeople(customer);
  const listed = data.map((one) => ({ value: one.id, label: personLabel(one) }));
  return <PickInput {...props} fault={props.fault ?? error?.message} data={customer ? listed : staff} />;
};

/** If one upload fails, no file is attached. */
const FilesInput = ({ field, required, fault, onChange }: Props) => {
  const t = useT();
  const { mutate, error, isPending } = useMutation({
    mutationKey: ['form-upload'],
    mutationFn: (files: File[]) => Promise.all(files.map(storeFile)),
  });
  return (
    <FileInput
      multiple
      clearable
      clearButtonProps={{ 'aria-label': t('form.clear', { field: field.label }) }}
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

export const FieldInput = (props: Props) => {
  const [t, id, locale] = [useT(), useId(), useLocale()];
  const { field, required, value, fault, onChange } = props;
  if (field.kind === 'entry' || field.kind === 'entries')
    return <EntryInput {...props} of={field.of} assignable={field.assignable} />;
  if (field.kind === 'people')
    return <PeopleInput {...props} customer={field.customerOf(props.values ?? {})} />;
  if (field.kind === 'rows') return <RowsInput {...props} field={field} Cell={FieldInput} />;
  if (field.kind === 'document') return field.render(props);
  if (field.kind === 'heading')
    return (
      <Stack gap={2} pt="md" style={{ borderTop: '1px solid var(--mantine-color-default-border)' }}>
        <Title order={2} size="h5">
          {field.label}
        </Title>
        {field.hint === undefined ? null : (
          <Text size="xs" c="dimmed">
            {field.hint}
          </Text>
        )}
      </Stack>
    );
  if (field.kind === 'note')
    return (
      <Alert color={field.warns ? 'red' : 'gray'} role="note" py="xs">
        {field.label}
      </Alert>
    );
  if (field.kind === 'flag')
    return (
      <Checkbox
        label={field.label}
        description={field.hint}
        error={fault}
        checked={value === 'true'}
        onChange={({ currentTarget }) => onChange(currentTarget.checked ? 'true' : '')}
      />
    );
  if (field.kind === 'pick' || field.kind === 'many') return <PickInput {...props} data={field.choices} />;
  if (field.kind === 'files') return <FilesInput {...props} />;
  if (field.kind === 'file')
    return (
      <FileInput
        clearable
        clearButtonProps={{ 'aria-label': t('form.clear', { field: field.label }) }}
        accept={field.accept}
        label={field.label}
        description={field.hint}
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
        {field.hint === undefined ? null : <Input.Description>{field.hint}</Input.Description>}
        {fault === undefined ? null : (
          <Text size="xs" c="red" role="alert">
            {fault}
          </Text>
        )}
      </Stack>
    );
  if (field.kind === 'radios')
    return (
      <Radio.Group label={field.label} error={fault} required={required} value={value} onChange={onChange}>
        <Stack gap="sm" mt="xs">
          {field.choices.map((choice) => (
            <Radio key={choice.value} required={required} {...choice} />
          ))}
        </Stack>
      </Radio.Group>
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
    description: field.hint,
    placeholder: field.placeholder && t('form.example', { text: field.placeholder }),
    inputWrapperOrder,
    value,
    required,
    error: fault,
    onChange: (event: { currentTarget: { value: string } }) => onChange(event.currentTarget.value),
  };
  if (field.kind === 'text') return <Textarea autosize minRows={3} maxRows={12} {...common} />;
  if (field.kind === 'script')
    return <Textarea autosize maxRows={16} spellCheck={false} styles={monospace} {...common} />;
  if (field.kind === 'source')
    return <Textarea rows={18} wrap="off" spellCheck={false} styles={monospace} {...common} />;
  if (field.kind === 'password') return <PasswordInput autoComplete="current-password" {...common} />;
  if (field.kind === 'code')
    return (
      <>
        <TextInput
          inputMode="numeric"
          autoComplete="one-time-code"
          pattern="[0-9]{6}"
          maxLength={6}
          {...common}
        />
        <DemoCredentials />
      </>
    );
  if (field.kind === 'line') return <TextInput type="text" {...common} />;
  if (field.kind === 'secret') return <PasswordInput autoComplete="new-password" {...common} />;
  if (field.kind === 'email') return <TextInput type="email" autoComplete="off" {...common} />;
  if (field.kind === 'number') return <TextInput type="number" step="any" {...common} />;
  const zone = field.kind === 'instant' && zoneName(userZone(), locale);
  return (
    <TextInput
      type={field.kind === 'instant' ? 'datetime-local' : field.kind}
      onKeyDown={leaveTabToBrowser}
      {...common}
      description={[zone, field.hint].filter(Boolean).join(' · ') || undefined}
    />
  );
};
