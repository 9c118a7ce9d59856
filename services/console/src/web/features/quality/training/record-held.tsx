/** The form that records a training which has been held. */
import { Checkbox, Stack } from '@mantine/core';
import { dayAt } from '@perennial/domain/time/china';
import { trainingMessages, trainingPages } from '@perennial/features/quality/training/messages';
import { splitNames } from '@perennial/features/quality/training/rules/names';
import { useEffect, useState } from 'react';
import { postForm } from '../../../api/client.ts';
import { personLabel, useCustomerPeople } from '../../../api/customer-people.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { type FieldOf, linesOf, type Values } from '../../../parts/form/fields.ts';
import { usePriceField } from '../../billing/statement/index.ts';

/** The value's first line names the customer, so that choosing another one clears the ticks. */
const tickedIn = ({ customer, ticked }: Values): string[] => {
  const [of, ...people] = linesOf(ticked);
  return of === customer ? people : [];
};

type AttendanceProps = {
  values: Values;
  onChange: (name: string, value: string) => void;
  onCustomer: (id: string | undefined) => void;
};

const Attendance = ({ values, onChange, onCustomer }: AttendanceProps) => {
  const { customer } = values;
  const [s, { data = [], error }] = [useMessages(trainingPages), useCustomerPeople(customer)];
  useEffect(() => onCustomer(customer), [customer, onCustomer]);
  if (data.length === 0 && !error) return null;
  return (
    <Checkbox.Group
      label={s('held.people')}
      error={error?.message}
      value={tickedIn(values)}
      onChange={(people) => onChange('ticked', [customer, ...people].join('\n'))}
    >
      <Stack gap="xs" mt="xs" translate="no">
        {data.map((one) => (
          <Checkbox key={one.id} value={one.id} label={personLabel(one)} />
        ))}
      </Stack>
    </Checkbox.Group>
  );
};

export const RecordHeld = () => {
  const [s, r, { can }] = [useMessages(trainingPages), useMessages(trainingMessages), useMe()];
  const [customer, setCustomer] = useState<string>();
  const { field: price, currency } = usePriceField(customer);
  const fields: FieldOf<'/v1/held-trainings'>[] = [
    { kind: 'entry', of: 'customers', name: 'customer', label: r('field.customer') },
    { kind: 'line', name: 'title', label: s('held.title') },
    { kind: 'date', name: 'heldOn', label: s('held.on'), initially: dayAt(Date.now()), half: true },
    { kind: 'number', name: 'hours', label: s('held.hours'), optional: true, half: true },
    {
      kind: 'slot',
      name: 'ticked',
      label: s('held.people'),
      optional: true,
      render: (values, onChange) => (
        <Attendance values={values} onChange={onChange} onCustomer={setCustomer} />
      ),
    },
    {
      kind: 'text',
      name: 'names',
      label: s('held.names'),
      hint: s('held.names.hint'),
      optional: true,
      codec: { read: String, write: splitNames },
    },
    { ...price, when: () => can('price.write') },
  ];
  const bodyOf = (values: Values) =>
    bind(fields, { currency, people: tickedIn(values) }).bodyOf({ ...values, ticked: '' });
  return (
    <DialogButton
      variant="filled"
      start="held-training"
      label={s('held.add')}
      form={{ fields, bodyOf }}
      send={(body) => postForm('/v1/held-trainings', { body })}
      changes={[]}
    />
  );
};
