/** Custom fields in a form. The form's `requestType` value decides which are shown. */

import type { RequestType } from '@perennial/client/client';
import { choicesOf } from './choices.ts';
import type { Choice, Field, Values } from './fields.ts';

export const typeChoices = (types: readonly RequestType[]): Choice[] =>
  types.map(({ no, name }) => ({ value: no, label: name }));

/** Each key once. */
export const fieldChoices = (types: readonly RequestType[]): Choice[] => {
  const labels = new Map(types.flatMap(({ fields }) => fields.map(({ key, label }) => [key, label])));
  return [...labels].map(([value, label]) => ({ value, label }));
};

export const customInputs = (types: readonly RequestType[], stored: Values = {}): Field[] =>
  types.flatMap(({ no, fields }) =>
    fields.map(
      ({ key, label, kind, required, choices = [] }): Field => ({
        name: `fields.${key}`,
        label,
        optional: !required,
        half: true,
        initially: Object.hasOwn(stored, key) ? stored[key] : undefined,
        when: ({ requestType }) => requestType === no,
        ...(kind === 'choice'
          ? { kind: 'pick', choices: choicesOf(choices) }
          : { kind: kind === 'text' ? 'line' : kind }),
      }),
    ),
  );

/** Returns undefined if no request type is chosen. */
export const customValues = (
  types: readonly RequestType[],
  values: Values,
): { requestType: string; fields: Values } | undefined => {
  const type = types.find(({ no }) => no === values.requestType);
  return (
    type && {
      requestType: type.no,
      fields: Object.fromEntries(type.fields.map(({ key }) => [key, values[`fields.${key}`] ?? ''])),
    }
  );
};
