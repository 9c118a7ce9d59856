import { inboundMessages } from '@perennial/messages/desk/inbound';
import { useQuery } from '@tanstack/react-query';
import { api, reasonHeader } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { FilteredTable } from '../../../parts/filtered-table.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { Instant } from '../../../parts/instant.tsx';
import { sendersQuery } from './queries.ts';

export const Senders = () => {
  const t = useT();
  const s = useMessages(inboundMessages);
  const nameOf = useNameOf();
  return (
    <FilteredTable
      query={useQuery(sendersQuery)}
      keyOf={({ id }) => id}
      textOf={({ address, sender }) => [address, sender.name, nameOf('customers', sender.customer)]}
      none={s('senders.none')}
      how={s('senders.how')}
      columns={[
        [t('common.name'), ({ sender }) => sender.name],
        [t('common.customer'), ({ sender }) => nameOf('customers', sender.customer)],
        [t('common.channel'), ({ channel, address }) => `${t(`channel.${channel}`)} · ${address}`],
        [t('common.time'), ({ createdAt }) => <Instant at={createdAt} />],
        [
          t('common.actions'),
          ({ id, address }) => (
            <DialogButton
              label={s('senders.unlink')}
              aria-label={`${s('senders.unlink')}: ${address}`}
              form={{
                fields: [{ kind: 'line', name: 'reason', label: t('common.reason') }],
                bodyOf: (values) => given(values, 'reason'),
              }}
              send={({ reason }) =>
                api.delete('/v1/senders/{id}', { params: { id }, headers: reasonHeader(reason) })
              }
              changes={sendersQuery.queryKey}
            />
          ),
        ],
      ]}
    />
  );
};
