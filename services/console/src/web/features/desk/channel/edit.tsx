import { Text } from '@mantine/core';
import { inboundMessages } from '@perennial/messages/desk/inbound';
import { setupMessages } from '@perennial/messages/platform/setup';
import { useMemo } from 'react';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { isReasonOptional } from '../../../api/optional-reasons.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { FormDialog } from '../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../parts/form/fields.ts';
import type { Channel, KindView } from './kind.ts';

export const channelsKey = ['admin', 'channels'];

export type Editing = { kind: Channel['kind']; id: string; channel?: Channel };

type Props = Editing & { view: KindView; onClose: () => void };

export const EditChannel = ({ kind, id, channel, view, onClose }: Props) => {
  const t = useT();
  const s = useMessages(setupMessages);
  const i = useMessages(inboundMessages);
  const { tenant } = useMe();
  const exists = channel !== undefined;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the fields may hold a random token, which must not change
  const own = useMemo(() => view.fields({ tenant, exists }), []);
  const keepable = (field: Field): Field =>
    exists && field.name.startsWith('credentials.')
      ? { ...field, optional: true, hint: i('channels.keepCredential') }
      : field;
  const form = bind(
    [
      { kind: 'line', name: 'name', label: t('common.name'), initially: view.label },
      { kind: 'line', name: 'id', label: s('field.id'), initially: id, when: () => false },
      ...own.map(keepable),
      { kind: 'flag', name: 'enabled', label: i('channels.enabled'), initially: 'true' },
      {
        kind: 'line',
        name: 'reason',
        label: t('common.reason'),
        optional: isReasonOptional,
        when: () => exists,
      },
    ],
    channel && { name: channel.name, enabled: channel.enabled, settings: channel.settings },
  );
  return (
    <FormDialog
      opened
      label={view.label}
      submit={s('field.save')}
      intro={
        <Text size="sm" c="dimmed">
          {view.about}
        </Text>
      }
      form={form}
      edits={channel && `channel/${id}`}
      send={(body, _key, ifMatch) =>
        api.put('/v1/channels/{id}', { ifMatch, params: { id }, body: { name: '', ...body, kind } })
      }
      changes={channelsKey}
      onClose={onClose}
    />
  );
};
