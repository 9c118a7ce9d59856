import { Button, Text } from '@mantine/core';
import type { InboxItem } from '@perennial/client/client';
import { inboxMessages } from '@perennial/features/customers/inbox/messages';
import { maxItems } from '@perennial/features/customers/inbox/rules';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { errorText } from '../../../parts/state.tsx';
import { NoOutageButton } from '../../desk/inbound/index.ts';
import { QuickView } from '../../desk/ticket/index.ts';
import classes from './inbox.module.css';

const look = { size: 'compact-xs', variant: 'default', miw: 84, h: 26 } as const;

const Take = ({ no, customer }: Pick<InboxItem, 'no' | 'customer'>) => {
  const t = useT();
  const s = useMessages(inboxMessages);
  const { id } = useMe();
  const client = useQueryClient();
  const {
    mutate,
    isPending,
    error,
    data: assignee = id,
  } = useMutation({
    mutationFn: async () => {
      const params = { no };
      // The row may be some seconds old. The ticket's own `assignee` would also name somebody who has left.
      const { items } = await api.get('/v1/inbox', { query: { view: 'team', customer, limit: maxItems } });
      return (
        items.find((item) => item.no === no && item.owner)?.owner ??
        (await api.post('/v1/tickets/{no}/assign', { params, body: { assignee: id } })).assignee
      );
    },
    onSuccess: (owner) => (owner === id ? client.invalidateQueries() : undefined),
  });
  if (assignee !== id)
    return (
      <Text size="xs" role="alert">
        {s('taken')}
      </Text>
    );
  return (
    <>
      {error ? (
        <Text size="xs" c="red" role="alert" maw={140}>
          {errorText(error, t)}
        </Text>
      ) : null}
      <Button {...look} loading={isPending} onClick={() => mutate()}>
        {s('action.take')}
      </Button>
    </>
  );
};

/** A button acts without leaving the page. Work that needs its record's page is named as part of the row's link. */
export const RowAction = ({
  item: { kind, no, title, customer, action, isMine, isForCustomer },
}: {
  item: InboxItem;
}) => {
  const s = useMessages(inboxMessages);
  const { can } = useMe();
  const shown = isForCustomer && !isMine ? 'wait' : action;
  const label = s(`action.${shown}`);
  if (shown === 'take' && kind === 'ticket' && can('command:assign'))
    return <Take no={no} customer={customer} />;
  if (shown === 'judge') return <NoOutageButton id={no} size={look.size} />;
  if (shown === 'wait' || (kind !== 'ticket' && kind !== 'mention'))
    return <span className={classes.action}>{label}</span>;
  return (
    <QuickView {...look} no={no} title={title}>
      {label}
    </QuickView>
  );
};
