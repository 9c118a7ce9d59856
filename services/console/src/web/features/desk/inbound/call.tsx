/** Who is calling, their open tickets, and the dialog that logs the call. */
import { Group, Stack, Text } from '@mantine/core';
import type { Call } from '@perennial/client/client';
import { inboundMessages } from '@perennial/messages/desk/inbound';
import { useNavigate } from '@tanstack/react-router';
import { postDynamicForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useClockName, useMessages, useT } from '../../../i18n/hooks.ts';
import { Dialog } from '../../../parts/dialog.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { LevelBadge } from '../../../parts/level-badge.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { AdoptForm } from './adopt-form.tsx';

export const useCallerName = (): ((call: Call) => string) => {
  const s = useMessages(inboundMessages);
  const nameOf = useNameOf();
  return ({ callers, number }) =>
    callers.map(({ name, customer }) => `${name} · ${nameOf('customers', customer)}`).join(' / ') ||
    number ||
    s('message.anonymous');
};

export const CallerTickets = ({ call, max }: { call: Call; max?: number }) => {
  const t = useT();
  const s = useMessages(inboundMessages);
  const clockName = useClockName();
  const tickets = call.callers.flatMap((caller) => caller.tickets);
  if (tickets.length === 0)
    return (
      <Text size="sm" c="dimmed">
        {call.callers.length > 0 ? t('common.noOpenTickets') : s('calls.unknown')}
      </Text>
    );
  return (
    <Stack gap={6}>
      {tickets.slice(0, max).map(({ no, title, level, state, due }) => (
        <div key={no}>
          <Group gap={6} wrap="nowrap">
            <LevelBadge level={level} />
            <SubjectLink type="ticket" id={no} />
            <Text size="sm" truncate flex={1} translate="no">
              {title}
            </Text>
          </Group>
          <Text size="xs" c="dimmed">
            {t(`ticketState.${state}`)}
            {due ? (
              <>
                {' '}
                · {clockName(due.clock)} <Instant at={due.dueAt} />
              </>
            ) : null}
          </Text>
        </div>
      ))}
    </Stack>
  );
};

export const LogCall = ({ call, onClose }: { call: Call; onClose: () => void }) => {
  const s = useMessages(inboundMessages);
  const navigate = useNavigate();
  const { id, callers, number } = call;
  return (
    <Dialog opened onClose={onClose} title={useCallerName()(call)} size="lg" closeOnClickOutside={false}>
      <Stack>
        <CallerTickets call={call} />
        {callers.length > 0 ? (
          <Text size="xs" c="dimmed">
            {s('calls.unproven')}
          </Text>
        ) : null}
        <AdoptForm
          channel="phone"
          sender={callers.length === 1 ? callers[0] : undefined}
          isNewAddress={callers.length === 0 && number !== ''}
          tickets={callers.flatMap((caller) => caller.tickets)}
          send={(body) => postDynamicForm('/v1/calls/{id}/log', { params: { id }, body })}
          onDone={({ ticket }) => {
            onClose();
            if (ticket) void navigate({ to: '/tickets/$no', params: { no: ticket } });
          }}
        />
      </Stack>
    </Dialog>
  );
};
