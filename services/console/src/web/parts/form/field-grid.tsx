/** Lays out a form's fields, each with its validation errors. */
import { Box, SimpleGrid } from '@mantine/core';
import type { FieldError } from '@perennial/client/client';
import { type Field, isOptional, shownOf, type Values } from './fields.ts';
import classes from './form.module.css';
import { FieldInput } from './input.tsx';

/** An error belongs to the field whose dotted name occurs first in its path; of two, to the longer name. */
const fieldOf = (fields: readonly Field[], { path }: FieldError): Field | undefined => {
  const document = fields.find(({ kind }) => kind === 'document');
  if (document) return fields.find(({ name }) => path === `/${name}`) ?? document;
  const placeOf = ({ name }: Field): number => `/${path}/`.indexOf(`/${name.replaceAll('.', '/')}/`);
  return fields
    .filter((field) => !['heading', 'slot', 'note'].includes(field.kind) && placeOf(field) !== -1)
    .sort((a, b) => placeOf(a) - placeOf(b) || b.name.length - a.name.length)[0];
};

/** The errors that no visible field shows. */
export const unplacedFaults = (
  fields: readonly Field[],
  values: Values,
  faults: readonly FieldError[],
): FieldError[] => faults.filter((fault) => fieldOf(shownOf(fields, values), fault) === undefined);

type Props = {
  fields: readonly Field[];
  values: Values;
  faults: readonly FieldError[];
  onChange: (name: string, value: string) => void;
};

export const FieldGrid = ({ fields, values, faults, onChange }: Props) => {
  const shown = shownOf(fields, values);
  const faultsOf = (field: Field) => faults.filter((fault) => fieldOf(shown, fault) === field);
  return (
    <SimpleGrid cols={{ base: 2, sm: 4 }}>
      {shown.map((field) => (
        <Box
          key={field.name}
          data-field={field.name}
          className={classes.cell}
          style={{ gridColumn: field.quarter ? undefined : field.half ? 'span 2' : '1 / -1' }}
        >
          {field.kind === 'slot' ? (
            field.render(values, onChange)
          ) : (
            <FieldInput
              field={field}
              required={!isOptional(field, values)}
              value={values[field.name] ?? ''}
              values={values}
              fault={faultsOf(field)[0]?.message}
              faults={faultsOf(field)}
              onChange={(value) => onChange(field.name, value)}
            />
          )}
        </Box>
      ))}
    </SimpleGrid>
  );
};
