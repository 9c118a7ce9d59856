/** The named secrets that sites and plans refer to. Their values can be written but never read. */
import { type ButtonProps, Code, Group, Text } from '@mantine/core';
import { setupMessages } from '@perennial/messages/platform/setup';
import { IconPlus } from '@tabler/icons-react';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { api, postForm, reasonHeader } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { FilteredTable } from '../../../parts/filtered-table.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { Instant } from '../../../parts/instant.tsx';

export const secretsQuery = queryOptions({
  queryKey: ['admin', 'secrets'],
  queryFn: ({ signal }) => api.get('/v1/secrets', { signal }),
});

type Props = ButtonProps & { name?: string; exists?: boolean };

export const PutSecret = ({ name, exists = false, ...button }: Props) => {
  const t = useT();
  const s = useMessages(setupMessages);
  const label = s(exists ? 'secrets.replace' : name === undefined ? 'secrets.add' : 'secrets.set');
  const title = name === undefined ? label : `${label}: ${name}`;
  return (
    <DialogButton
      {...button}
      label={label}
      title={title}
      aria-label={title}
      submit={s('field.save')}
      form={{
        fields: [
          {
            kind: 'line',
            name: 'name',
            label: t('common.name'),
            placeholder: 'ERP_DATABASE',
            hint: s('secrets.nameHint'),
            when: () => name === undefined,
          },
          {
            kind: 'secret',
            name: 'value',
            label: s('secrets.value'),
            hint: s('secrets.valueHint'),
            when: ({ lines }) => !lines,
          },
          { kind: 'text', name: 'value', label: s('secrets.value'), when: ({ lines }) => Boolean(lines) },
          { kind: 'flag', name: 'lines', label: s('secrets.multiline') },
          { kind: 'line', name: 'reason', label: t('common.reason'), when: () => exists },
        ],
        bodyOf: (values) => ({ name, ...given(values, 'name', 'reason'), value: values.value }),
      }}
      edits={exists ? `secret/${name}` : undefined}
      send={(body, _key, ifMatch) => postForm('/v1/secrets', { ifMatch, body })}
      changes={secretsQuery.queryKey}
    />
  );
};

export const Secrets = () => {
  const t = useT();
  const s = useMessages(setupMessages);
  const nameOf = useNameOf();
  return (
    <FilteredTable
      query={useQuery(secretsQuery)}
      keyOf={({ name }) => name}
      textOf={({ name }) => [name]}
      none={s('secrets.none')}
      how={s('secrets.how')}
      actions={<PutSecret variant="filled" leftSection={<IconPlus size={16} stroke={1.75} />} />}
      columns={[
        [t('common.name'), ({ name }) => <Code>{name}</Code>],
        [t('common.updated'), ({ createdAt }) => <Instant at={createdAt} />],
        [t('common.person'), ({ by }) => nameOf('people', by)],
        [
          t('common.actions'),
          ({ name }) => (
            <Group gap={4}>
              <PutSecret name={name} exists />
              <DialogButton
                label={s('field.delete')}
                aria-label={`${s('field.delete')}: ${name}`}
                intro={<Text size="sm">{s('secrets.deleteHint', { name })}</Text>}
                form={{
                  fields: [{ kind: 'line', name: 'reason', label: t('common.reason') }],
                  bodyOf: (values) => given(values, 'reason'),
                }}
                send={({ reason }) =>
                  api.delete('/v1/secrets/{name}', { params: { name }, headers: reasonHeader(reason) })
                }
                changes={secretsQuery.queryKey}
              />
            </Group>
          ),
        ],
      ]}
    />
  );
};
