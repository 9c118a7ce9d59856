/** What the ticket waits for, and what is missing before its next step. */

import { Alert, Stack } from '@mantine/core';
import { lacksChangeRecord } from '@perennial/domain/desk/ticket/record/rules';
import { checkKinds } from '@perennial/domain/desk/ticket/rules';
import { contextMessages } from '@perennial/messages/desk/ticket-context';
import type { ReactNode } from 'react';
import { useMe } from '../../../../api/me.ts';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { Instant } from '../../../../parts/instant.tsx';
import { TextLink } from '../../../../parts/links.tsx';
import { noticeBackground } from '../look.ts';
import type { TicketDetail } from '../queries.ts';

const ApprovalWait = ({ approval }: { approval: NonNullable<TicketDetail['pendingApproval']> }) => {
  const t = useT();
  if (approval.no === undefined)
    return t('ticketPending.approval', { role: t(`role.${approval.role ?? 'lead'}`) });
  const roles = (approval.missing ?? []).map(({ role }) => t(`role.${role}`)).join(', ');
  return (
    <>
      {t('ticketPending.signatures')}{' '}
      <TextLink to="/approvals/$no" params={{ no: approval.no }} size="sm">
        {t('common.viewApproval')}
      </TextLink>{' '}
      {roles === '' ? '' : t('common.awaiting', { roles })}
    </>
  );
};

export const Waits = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const s = useMessages(contextMessages);
  const isCustomer = useMe().customer !== undefined;
  const { state, hold, pendingApproval, pendingRollback, fix, next } = ticket;
  const passed = fix?.checks.filter(({ result }) => result === 'pass').map(({ kind }) => kind) ?? [];
  const open = checkKinds.filter((kind) => !passed.includes(kind));
  const lines: [string, ReactNode][] = [];
  const others = [
    [ticket.mergedInto, t('ticketPending.merged')],
    [ticket.refiledAs, s('refile.as')],
    [ticket.refiledFrom, s('refile.from')],
  ];
  for (const [no, text] of others)
    if (no)
      lines.push([
        no,
        <>
          {text}{' '}
          <TextLink to="/tickets/$no" params={{ no }} size="sm" underline="always">
            {no}
          </TextLink>
        </>,
      ]);
  if (ticket.uncovered) lines.push(['uncovered', t('ticketPending.uncovered')]);
  if (ticket.replyChannel) lines.push(['chat', t('inbound.replyChannel')]);
  if (hold)
    lines.push([
      'hold',
      <>
        {t('ticketPending.hold', { on: t(`holdTarget.${hold.on}`) })} <Instant at={hold.since} />
        {hold.until ? (
          <>
            {' '}
            – <Instant at={hold.until} />
          </>
        ) : null}
        {hold.reason ? ` · ${hold.reason}` : ''}
      </>,
    ]);
  if (hold?.unagreed) lines.push(['unagreed', t('ticketPending.unagreed')]);
  if (pendingApproval) lines.push(['approval', <ApprovalWait key="approval" approval={pendingApproval} />]);
  if (pendingRollback)
    lines.push(['rollback', `${t('ticketPending.rollback')} ${pendingRollback.instructions}`]);
  else if (state === 'verifying' && !isCustomer && open.length > 0)
    lines.push([
      'checks',
      t('ticketPending.checks', { kinds: open.map((kind) => t(`checkKind.${kind}`)).join(', ') }),
    ]);
  if (ticket.unreadSince)
    lines.push(['unread', isCustomer ? t('ticketPending.sent') : t('ticketPending.unread')]);
  if (state === 'resolved' && ticket.milestones.acceptedAt)
    lines.push(['accepted', t('ticketPending.accepted')]);
  if (next.includes('close') && lacksChangeRecord(ticket))
    lines.push(['record', t('ticketPending.changeRecord')]);
  if (next.includes('accept') && !next.includes('close'))
    lines.push(['accept', t('ticketPending.pleaseAccept')]);
  if (lines.length === 0) return null;
  return (
    <Alert color="orange" bg={noticeBackground} py={8} px="sm" flex="none" role="status">
      <Stack gap={4}>
        {lines.map(([key, line]) => (
          <div key={key}>{line}</div>
        ))}
      </Stack>
    </Alert>
  );
};
