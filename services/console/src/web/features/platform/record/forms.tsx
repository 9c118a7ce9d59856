/** The buttons that add and update a standard record, with forms built from its fields. */

import type { ButtonProps } from '@mantine/core';
import { fieldValue, idOf, type StandardType } from '@perennial/domain/platform/record/define';
import { isOwnedBy } from '@perennial/domain/platform/record/lifecycle';
import { useQuery } from '@tanstack/react-query';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { isReasonOptional } from '../../../api/optional-reasons.ts';
import { useT } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field, Form } from '../../../parts/form/fields.ts';
import { contractsQuery } from '../../contracts/contract/index.ts';
import { type Shown, saveRecord } from './queries.ts';
import { useLabel } from './values.tsx';

const useInputs = (type: StandardType, names: string[], record?: Shown): Field[] => {
  const nameOf = useNameOf();
  const labelOf = useLabel();
  const enabled = names.some((name) => type.fields[name]?.kind === 'contract');
  const { data: contracts = [] } = useQuery({ ...contractsQuery, enabled });
  return Object.entries(type.fields)
    .filter(([name]) => names.includes(name))
    .map(([name, field]): Field => {
      const initially = String((record && fieldValue(record, name)) ?? '');
      const common = { name, label: labelOf(type, `field.${name}`), optional: field.optional, initially };
      switch (field.kind) {
        case 'person':
        case 'customer':
          return { ...common, kind: 'entry', of: field.kind === 'person' ? 'people' : 'customers' };
        case 'contract':
          return {
            ...common,
            kind: 'pick',
            choices: contracts.map(({ id, customer }) => ({
              value: id,
              label: `${nameOf('customers', customer)} · ${nameOf('contracts', id)}`,
            })),
          };
        case 'choice':
          return {
            ...common,
            kind: 'choice',
            choices: field.values.map((value) => ({ value, label: labelOf(type, `${name}.${value}`) })),
          };
        case 'number':
          return { ...common, kind: 'number' };
        case 'boolean':
          return {
            ...common,
            kind: 'flag',
            optional: true,
            initially: initially === 'true' ? initially : '',
          };
        default:
          return { ...common, kind: field.kind === 'date' ? 'date' : 'text' };
      }
    });
};

const formOf = (fields: Field[], preset: object = {}): Form => ({
  fields,
  bodyOf: (values) => ({ ...preset, ...bind(fields, undefined).bodyOf(values) }),
});

/** `preset`: values that the page already knows, which the form does not ask for. */
export const AddRecord = ({
  type,
  preset = {},
  label,
}: {
  type: StandardType;
  preset?: object;
  label?: string;
}) => {
  const t = useT();
  const inputs = useInputs(
    type,
    Object.keys(type.fields).filter((name) => !(name in preset)),
  );
  return (
    <DialogButton
      label={label ?? t('record.add')}
      form={formOf(inputs, preset)}
      send={(body) => saveRecord(type, body)}
      changes={[type.path]}
    />
  );
};

/** Shows nothing to a user who may neither update nor complete the record. */
export const UpdateRecord = ({
  type,
  record,
  ...button
}: { type: StandardType; record: Shown } & ButtonProps) => {
  const t = useT();
  const labelOf = useLabel();
  const me = useMe();
  const { state = '' } = record;
  const id = idOf(type, record);
  const choices = [state, ...(type.transitions[state] ?? [])].map((value) => ({
    value,
    label: labelOf(type, `state.${value}`),
  }));
  const reason: Field = {
    kind: 'text',
    name: 'reason',
    label: t('record.reason'),
    optional: isReasonOptional,
  };
  const fields: Field[] = [
    { kind: 'choice', name: 'state', label: t('common.state'), initially: state, choices },
    ...useInputs(
      type,
      Object.keys(type.fields).filter((name) => type.fields[name]?.editable),
      record,
    ),
    reason,
  ];
  const { write, complete } = type.permissions;
  const mayComplete = complete && me.can(complete) && state === 'open' && isOwnedBy(type, record, me.id);
  if (!me.can(write) && !mayComplete) return null;
  const label = t(me.can(write) ? 'record.update' : 'record.complete');
  return (
    <DialogButton
      {...button}
      label={label}
      aria-label={`${label}: ${id}`}
      form={formOf(me.can(write) ? fields : [reason])}
      edits={`${type.name}/${id}`}
      send={(body, _key, ifMatch) => saveRecord(type, { state: 'done', ...body }, id, ifMatch)}
      changes={[type.path]}
    />
  );
};
