import { Alert, Group, Text } from '@mantine/core';
import { renewalMessages } from '@perennial/features/customers/renewal/messages';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { localDateOf } from '../../../api/user-time.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { Failed } from '../../../parts/state.tsx';

/** `children` are the actions for a customer who is not lost. */
export const CustomerLoss = ({ customer, children }: { customer: string; children?: ReactNode }) => {
  const [r, { can }] = [useMessages(renewalMessages), useMe()];
  const [params, mayWrite] = [{ id: customer }, can('contract.write')];
  const { data, error } = useQuery({
    queryKey: ['customer-loss', customer],
    queryFn: ({ signal }) => api.get('/v1/customers/{id}/loss', { params, signal }),
    enabled: can('customer.read'),
  });
  if (!data) return error ? <Failed error={error} /> : null;
  if (data.isLost)
    return (
      <Alert color="gray" role="note" title={r('lost')}>
        <Group gap="xs">
          <Text size="sm" translate="no">
            {[data.recordedAt && localDateOf(data.recordedAt), data.note].filter(Boolean).join(' · ')}
          </Text>
          {mayWrite ? (
            <DialogButton
              label={r('undoLoss')}
              form={{ fields: [], bodyOf: () => ({}) }}
              send={() => api.post('/v1/customers/{id}/loss/remove', { params })}
              changes={[]}
            />
          ) : null}
        </Group>
      </Alert>
    );
  return mayWrite ? (
    <Group gap="xs">
      {children}
      <DialogButton
        label={r('recordLoss')}
        intro={r('lossIntro')}
        form={{
          fields: [{ kind: 'line', name: 'note', label: r('field.note'), optional: true }],
          bodyOf: (values) => given(values, 'note'),
        }}
        send={(body) => api.post('/v1/customers/{id}/loss', { params, body })}
        changes={[]}
      />
    </Group>
  ) : null;
};
