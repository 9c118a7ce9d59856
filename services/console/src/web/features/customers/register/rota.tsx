/** The preview of a rota's edit, and the button that retires a rota. */

import { Stack, Table, Text } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import type { ShiftChange } from '@perennial/client/client';
import type { Rota } from '@perennial/domain/customers/register/schema';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { api, reasonHeader } from '../../../api/client.ts';
import { isReasonOptional } from '../../../api/optional-reasons.ts';
import type { Json } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Refusal } from '../../../parts/form/form.tsx';
import { useInstant } from '../../../parts/instant.tsx';
import { useRegisterContext } from './description.ts';
import { importRegister } from './queries.ts';

export const ShiftChanges = ({ shifts }: { shifts: ShiftChange[] }) => {
  const { s, nameOf } = useRegisterContext();
  const time = useInstant();
  const who = (id: string | null) => (id === null ? s('rotas.nobody') : nameOf('people', id));
  return (
    <Stack gap={4}>
      <Text size="sm" fw={500}>
        {s('rotas.changes')}
      </Text>
      <Text size="xs" c="dimmed">
        {s('rotas.changesHint')}
      </Text>
      <Table.ScrollContainer
        minWidth={0}
        maxHeight={240}
        scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}
      >
        <Table
          fz="sm"
          stickyHeader
          data={{
            head: [s('field.start'), s('field.end'), s('rotas.before'), s('rotas.after')],
            body: shifts.map((one) => [time(one.from), time(one.to), who(one.old), who(one.new)]),
          }}
        />
      </Table.ScrollContainer>
    </Stack>
  );
};

export const RotaPreview = ({ patch }: { patch: Json }) => {
  const { s } = useRegisterContext();
  const [json] = useDebouncedValue(JSON.stringify([patch]), 300);
  const { data, error } = useQuery({
    queryKey: ['rota-preview', json],
    queryFn: () => importRegister({ register: 'rotas', file: new File([json], 'rota.json'), options: {} }),
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
  if (error) return <Refusal error={error} />;
  if (data?.shifts) return <ShiftChanges shifts={data.shifts} />;
  return data ? (
    <Text size="sm" c="dimmed">
      {s('rotas.noChanges')}
    </Text>
  ) : null;
};

export const RetireRota = ({ rota: { id, name } }: { rota: Rota }) => {
  const { t, s } = useRegisterContext();
  return (
    <DialogButton
      miw="max-content"
      label={s('rotas.retire')}
      title={s('rotas.retireTitle', { name })}
      intro={<Text size="sm">{s('rotas.retireHint')}</Text>}
      form={{
        fields: [{ kind: 'line', name: 'reason', label: t('common.reason'), optional: isReasonOptional }],
        bodyOf: (values) => values,
      }}
      send={({ reason }) =>
        api.delete('/v1/registers/{name}/{id}', {
          params: { name: 'rotas', id },
          headers: reasonHeader(reason),
        })
      }
      changes={[]}
    />
  );
};
