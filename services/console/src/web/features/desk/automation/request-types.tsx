import { Badge, Group } from '@mantine/core';
import type { RequestType } from '@perennial/client/client';
import { fieldKinds, requestTypeLimits } from '@perennial/domain/desk/request-type/rules';
import { requestKinds, selectableTypes } from '@perennial/domain/desk/ticket/rules';
import { automationPages } from '@perennial/features/desk/automation/messages';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { type Codec, type Field, linesOf } from '../../../parts/form/fields.ts';
import { Definitions } from './definitions.tsx';
import { requestTypesQuery } from './queries.ts';

const onePerLine: Codec = { read: (value) => [value].flat().join('\n'), write: linesOf };

const fieldsCell = ({ fields }: RequestType): ReactNode => (
  <Group gap={4} translate="no">
    {fields.map(({ key, label, required }) => (
      <Badge key={key} variant="default" fw={450} tt="none" title={key}>
        {required ? `${label} *` : label}
      </Badge>
    ))}
  </Group>
);

export const RequestTypes = () => {
  const t = useT();
  const s = useMessages(automationPages);
  const query = useQuery(requestTypesQuery);
  const columns: Field[] = [
    { kind: 'line', name: 'label', label: s('field.label') },
    {
      kind: 'pick',
      name: 'kind',
      label: s('field.kind'),
      choices: choicesOf(fieldKinds, (kind) => s(`field.kind.${kind}`)),
      initially: 'text',
    },
    { kind: 'line', name: 'key', label: s('field.key'), optional: true },
    {
      kind: 'text',
      name: 'choices',
      label: s('field.choices'),
      codec: onePerLine,
      when: ({ kind }) => kind === 'choice',
    },
    { kind: 'flag', name: 'required', label: s('field.required'), optional: true },
  ];
  const fields: Field[] = [
    { kind: 'line', name: 'description', label: s('type.description'), optional: true },
    {
      kind: 'choice',
      name: 'type',
      label: s('type.handledAs'),
      choices: choicesOf(selectableTypes, (type) => t(`ticketType.${type}`)),
      initially: 'incident',
    },
    {
      kind: 'pick',
      name: 'requestKind',
      label: t('newTicket.requestKind'),
      choices: choicesOf(requestKinds, (kind) => t(`category.${kind}`)),
      optional: true,
      when: ({ type }) => type === 'request',
    },
    { kind: 'rows', name: 'fields', label: s('field.all'), add: s('field.add'), columns, optional: true },
  ];
  return (
    <Definitions
      path="request-types"
      query={query}
      fields={fields}
      intro={s('type.intro', requestTypeLimits)}
      add={s('type.add')}
      none={s('type.none')}
      how={s('type.noneHint')}
      columns={[
        [s('type.handledAs'), ({ type }) => t(`ticketType.${type}`)],
        [s('field.all'), fieldsCell],
      ]}
    />
  );
};
