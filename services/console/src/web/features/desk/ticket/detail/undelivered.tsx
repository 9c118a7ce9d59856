/** The people who do not get the ticket's messages, and what an agent can do about that. */
import { Alert, Button, Group, Stack, Text, TextInput } from '@mantine/core';
import type { TicketDeliveries } from '@perennial/client/client';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '../../../../api/client.ts';
import { useMe } from '../../../../api/me.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { Refusal } from '../../../../parts/form/form.tsx';
import { useDeliveries } from '../conversation/delivery-states.tsx';
import { noticeBackground } from '../look.ts';
import { type TicketDetail, useTicketCommand } from '../queries.ts';

const alert = { py: 8, px: 'sm', flex: 'none', role: 'status' } as const;

const Failed = ({ ticket, failed }: { ticket: TicketDetail; failed: TicketDeliveries['items'][number] }) => {
  const t = useT();
  const client = useQueryClient();
  const { address, channel, lastError } = failed;
  const [typed, setTyped] = useState('');
  const params = { no: ticket.no };
  const { mutate, isPending, error } = useMutation({
    mutationFn: (how: 'resend' | 'dismiss') =>
      how === 'dismiss'
        ? api.post('/v1/tickets/{no}/deliveries/dismiss', { params, body: { address } })
        : api.post('/v1/tickets/{no}/deliveries/resend', {
            params,
            body: { address, to: typed.trim() || undefined },
          }),
    onSuccess: () => client.invalidateQueries(),
  });
  return (
    <Alert color="red" {...alert}>
      <Stack gap={6}>
        <Text size="sm" style={{ overflowWrap: 'anywhere' }}>
          {t('undelivered.title', { address: channel === 'wecom-kf' ? t('channel.wecom') : address })}{' '}
          <Text span size="xs" translate="no">
            {lastError}
          </Text>
        </Text>
        <Group
          gap="xs"
          component="form"
          onSubmit={(event) => {
            event.preventDefault();
            mutate('resend');
          }}
        >
          <TextInput
            size="xs"
            inputMode="email"
            flex="1 1 240px"
            aria-label={t('undelivered.to')}
            placeholder={t('undelivered.toHint')}
            value={typed}
            onChange={({ currentTarget }) => setTyped(currentTarget.value)}
          />
          <Button size="xs" type="submit" loading={isPending}>
            {t('undelivered.resend')}
          </Button>
          <Button size="xs" variant="default" disabled={isPending} onClick={() => mutate('dismiss')}>
            {t('undelivered.dismiss')}
          </Button>
        </Group>
        {error ? <Refusal error={error} /> : null}
      </Stack>
    </Alert>
  );
};

const OfferedCc = ({ no, addresses }: { no: string; addresses: readonly string[] }) => {
  const t = useT();
  const { mutate, error } = useTicketCommand(no);
  return (
    <Alert color="orange" bg={noticeBackground} {...alert}>
      <Group gap={6}>
        {t('undelivered.offeredCc')}
        {addresses.map((address) => (
          <Button
            key={address}
            size="compact-xs"
            variant="default"
            onClick={() => mutate({ command: 'cc', body: { add: [address] }, key: crypto.randomUUID() })}
          >
            {t('undelivered.addCc', { address })}
          </Button>
        ))}
      </Group>
      {error ? <Refusal error={error} /> : null}
    </Alert>
  );
};

export const Undelivered = ({ ticket }: { ticket: TicketDetail }) => {
  const { items = [], offeredCc = [] } = useDeliveries(ticket) ?? {};
  if (!useMe().can('command:updates') || ticket.milestones.archivedAt) return null;
  const failed = new Map(items.filter(({ isOpen }) => isOpen).map((one) => [one.address, one]));
  return (
    <>
      {[...failed].map(([address, one]) => (
        <Failed key={address} ticket={ticket} failed={one} />
      ))}
      {offeredCc.length > 0 && ticket.turn === 'reply' ? (
        <OfferedCc no={ticket.no} addresses={offeredCc} />
      ) : null}
    </>
  );
};
