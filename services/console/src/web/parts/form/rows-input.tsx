/** A list of small forms, such as a site's contacts. The value is a JSON array of each row's values. */
import { ActionIcon, Box, Button, Group, Input, Stack } from '@mantine/core';
import type { FieldError } from '@perennial/client/client';
import { IconPlus, IconX } from '@tabler/icons-react';
import { type ComponentType, useRef } from 'react';
import { useT } from '../../i18n/hooks.ts';
import {
  type Field,
  type InputProps,
  initialValues,
  isOptional,
  rowKey,
  rowsOf,
  shownOf,
  type Values,
} from './fields.ts';

type Props = InputProps & { field: Extract<Field, { kind: 'rows' }>; Cell: ComponentType<InputProps> };

export const RowsInput = ({ field, value, faults = [], onChange, Cell }: Props) => {
  const t = useT();
  const rows = rowsOf(value);
  // An upload reports its result later, when other cells may have changed.
  const latest = useRef(rows);
  latest.current = rows;
  const set = (next: Values[]): void => {
    // A keystroke can come before the render of that result, and would drop the file.
    latest.current = next;
    onChange(next.length === 0 ? '' : JSON.stringify(next));
  };
  const isAt = ({ path }: FieldError, i: number, column: Field): boolean =>
    `${path}/`.includes(`/${[field.name, i, column.name].join('.').replaceAll('.', '/')}/`);
  const elsewhere = faults.filter(
    (fault) => !rows.some((row, i) => shownOf(field.columns, row).some((column) => isAt(fault, i, column))),
  );
  const offeredIn = (row: Values, column: Field): Field => {
    if (column.name !== field.unique || column.kind !== 'pick') return column;
    const taken = new Set(rows.filter((other) => other !== row).map((other) => other[column.name]));
    return { ...column, choices: column.choices.filter((choice) => !taken.has(choice.value)) };
  };
  return (
    <Input.Wrapper
      label={field.label}
      labelElement="div"
      description={field.hint}
      error={elsewhere.map(({ message }) => message).join(' ')}
    >
      <Stack gap="xs" my={6} align="stretch">
        {rows.map((row, i) => (
          <Group
            key={row[rowKey]}
            role="group"
            aria-label={`${field.label} ${i + 1}`}
            gap="xs"
            p="xs"
            wrap="nowrap"
            align="flex-start"
            bd="1px solid var(--mantine-color-default-border)"
            bdrs="md"
          >
            <Group gap="xs" flex={1} align="flex-start">
              {shownOf(field.columns, row).map((column) => (
                <Box
                  key={column.name}
                  flex={['text', 'script', 'note', 'rows'].includes(column.kind) ? '1 1 100%' : '1 1 140px'}
                >
                  <Cell
                    field={offeredIn(row, column)}
                    faults={faults.filter((fault) => isAt(fault, i, column))}
                    required={!isOptional(column, row)}
                    value={row[column.name] ?? ''}
                    fault={faults.find((fault) => isAt(fault, i, column))?.message}
                    onChange={(text) =>
                      set(
                        latest.current.map((one) =>
                          one[rowKey] === row[rowKey] ? { ...one, [column.name]: text } : one,
                        ),
                      )
                    }
                  />
                </Box>
              ))}
            </Group>
            <ActionIcon
              variant="subtle"
              color="gray"
              aria-label={t('form.removeRow', { list: field.label, n: i + 1 })}
              onClick={() => set(latest.current.toSpliced(i, 1))}
            >
              <IconX size={16} stroke={1.75} />
            </ActionIcon>
          </Group>
        ))}
        <Group>
          <Button
            size="xs"
            variant="default"
            leftSection={<IconPlus size={16} stroke={1.75} />}
            onClick={() =>
              set([...latest.current, { ...initialValues(field.columns), [rowKey]: crypto.randomUUID() }])
            }
          >
            {field.add}
          </Button>
        </Group>
      </Stack>
    </Input.Wrapper>
  );
};
