/** The buttons that add and edit a row of any register. */

import { Button, type ButtonProps } from '@mantine/core';
import { freeId } from '@perennial/domain/customers/register/free-id';
import type { RegisterName } from '@perennial/domain/customers/register/schema';
import { isOwnRegister } from '@perennial/domain/platform/reason/optional';
import { type SetupTranslate, setupMessages } from '@perennial/messages/platform/setup';
import { IconPlus } from '@tabler/icons-react';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { isReasonOptional } from '../../../api/optional-reasons.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { bind, valueAt } from '../../../parts/form/bind.ts';
import { DialogButton, FormDialog } from '../../../parts/form/dialog-button.tsx';
import type { Field, Values } from '../../../parts/form/fields.ts';
import type { Editor } from './description.ts';
import { createRow, patchOf, patchRow, rowsQuery } from './rows.ts';

export const idField = (s: SetupTranslate): Field => ({
  kind: 'line',
  name: 'id',
  label: s('field.id'),
  hint: s('field.idHint'),
  optional: true,
});

type AddProps = ButtonProps & { editor: Editor<RegisterName>; label: string; start?: string };

export const AddRow = ({
  editor: { register, singular, fields, tidy = (row) => row },
  ...button
}: AddProps) => {
  const s = useMessages(setupMessages);
  const client = useQueryClient();
  return (
    <DialogButton
      variant="filled"
      leftSection={<IconPlus size={16} stroke={1.75} />}
      {...button}
      form={bind([...fields, idField(s)], undefined)}
      send={async (row) => {
        const { items } = await client.fetchQuery({ ...rowsQuery(register), staleTime: 0 });
        const id = String(
          row.id ?? freeId(String(valueAt(row, 'name.en') ?? row.name ?? ''), singular, items),
        );
        await createRow(register, { ...tidy(row), id }, s('field.idTaken', { id }));
      }}
      changes={[]}
    />
  );
};

type EditProps = ButtonProps & { editor: Editor<RegisterName>; row: { id: string }; name: string };

export const EditRow = ({
  editor: { register, fields, Preview, prepare = (row) => row, tidy = (row) => row },
  row,
  name,
  ...button
}: EditProps) => {
  const t = useT();
  const s = useMessages(setupMessages);
  const [opened, setOpened] = useState(false);
  const form = bind(fields, prepare(row));
  const changesIn = (values: Values) => patchOf(register, row, tidy(form.bodyOf(values)));
  const preview: Field[] = Preview
    ? [
        {
          kind: 'slot',
          name: 'preview',
          label: '',
          render: (values) => <Preview patch={changesIn(values)} />,
        },
      ]
    : [];
  const title = s('field.editTitle', { name });
  return (
    <>
      <Button size="xs" variant="default" aria-label={title} {...button} onClick={() => setOpened(true)}>
        {s('field.edit')}
      </Button>
      <FormDialog
        opened={opened}
        title={title}
        label={s('field.save')}
        onClose={() => setOpened(false)}
        form={{
          fields: [
            ...form.fields,
            ...preview,
            {
              kind: 'line',
              name: 'reason',
              label: t('common.reason'),
              hint: s('field.reasonHint'),
              optional: isOwnRegister(register) && isReasonOptional(),
            },
          ],
          bodyOf: (values) => ({
            patch: changesIn(values),
            reason: values.reason,
          }),
        }}
        edits={`${register}/${row.id}`}
        send={({ patch, reason }, _key, ifMatch) => patchRow(register, patch, ifMatch, reason)}
        changes={[]}
      />
    </>
  );
};
