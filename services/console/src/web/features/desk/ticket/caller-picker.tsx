/** Fills a form's `name`, `email` and `phone` from the people of the site's customer. */
import { Stack, Text } from '@mantine/core';
import { customerMessages } from '@perennial/features/customers/customer/messages';
import { useEffect, useRef } from 'react';
import { personLabel, useCustomerPeople } from '../../../api/customer-people.ts';
import { useDirectory } from '../../../api/directory.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import type { Field, Values } from '../../../parts/form/fields.ts';
import { FieldInput } from '../../../parts/form/input.tsx';

export const requesterKeys = ['name', 'email', 'phone'] as const;

type Props = {
  customer: string | undefined;
  values: Values;
  onChange: (name: string, value: string) => void;
};

const CallerPicker = ({ customer: given, values, onChange }: Props) => {
  const s = useMessages(customerMessages);
  const { sites } = useDirectory();
  const customer = given ?? sites.find(({ id }) => id === values.site)?.customer;
  const { data: people = [], error } = useCustomerPeople(customer);
  const picked = people.find((one) => requesterKeys.every((key) => (one[key] ?? '') === values[key]));
  const pick = (id: string): void => {
    const person = people.find((one) => one.id === id);
    for (const key of requesterKeys) onChange(key, person?.[key] ?? '');
  };
  const isListed = picked !== undefined || people.some(({ email }) => email === values.email);
  const listedAt = useRef<string>(undefined);
  useEffect(() => {
    // One customer's person must not stay on another customer's ticket.
    if (listedAt.current !== undefined && listedAt.current !== customer) pick('');
    listedAt.current = isListed ? customer : undefined;
  });
  return (
    <Stack gap={4}>
      <FieldInput
        field={{
          kind: 'pick',
          name: 'caller',
          label: s('caller.pick'),
          hint: s(customer ? 'caller.hint' : 'caller.placeFirst'),
          choices: people.map((one) => ({ value: one.id, label: personLabel(one) })),
        }}
        required={false}
        value={picked?.id ?? ''}
        fault={error?.message}
        onChange={pick}
      />
      <Text size="xs" fw={500} aria-live="polite">
        {values.name && !values.email ? s('caller.noEmail') : null}
      </Text>
    </Stack>
  );
};

/** Without `customer`, it follows the form's `site`. */
export const callerField = (customer?: string): Field => ({
  kind: 'slot',
  name: 'caller',
  label: '',
  render: (values, onChange) => <CallerPicker customer={customer} values={values} onChange={onChange} />,
});
