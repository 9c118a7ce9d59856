/** What the ticket waits for, and what is missing before its next step. */
import { Alert, Stack } from '@mantine/core';
import { checkKinds } from '@perennial/domain/ticket/rules';
import type { ReactNode } from 'react';
import { Instant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { useWords } from '../../../words/lang.tsx';
import { useNames } from '../../../words/names.ts';
import { words } from '../../../words/words.ts';
import { useMe } from '../../identity/me.ts';
import type { Ticket } from '../queries.ts';
import { formWords } from './words.ts';

const said = words({
  hold: [(on: string) => `等待${on}，自`, (on: string) => `Waits for: ${on}, since`],
  command: [
    (role: string) => `修复方案待批准：${role}`,
    (role: string) => `The fix waits for approval by: ${role}`,
  ],
  signatures: ['修复方案待签署：', 'The fix waits for signatures:'],
  missing: [(roles: string) => `缺少 ${roles}`, (roles: string) => `missing: ${roles}`],
  checks: [
    (kinds: string) => `解决前还需通过检查：${kinds}`,
    (kinds: string) => `To be checked before it is solved: ${kinds}`,
  ],
  rollback: ['请手动回退修复并确认：', 'Roll the fix back by hand, and confirm it:'],
  record: [
    '关闭前请填写变更记录，或说明未做变更的原因。',
    'Before closing, enter a change record or state why nothing was changed.',
  ],
  accepted: [
    '解决方案已确认，补齐变更记录后即可关闭工单。',
    'The solution is accepted. The ticket will be closed once its change record is complete.',
  ],
  unread: [
    '客户在工单解决后留言，自动关闭已暂停。如问题仍未解决，请重新打开；否则请回复或标记为已读。',
    'The customer wrote after the ticket was resolved, so automatic closing is suspended. Reopen it if the problem remains; otherwise reply or mark the message as read.',
  ],
  sent: [
    '留言已送达，处理人查看前工单不会自动关闭。如问题仍未解决，请重新打开工单。',
    'Your message was sent, and the ticket stays open until it is read. If the problem remains, reopen the ticket.',
  ],
});

const ApprovalWait = ({ approval }: { approval: NonNullable<Ticket['pendingApproval']> }) => {
  const w = useWords(said);
  const nameOf = useNames();
  if (!('no' in approval)) return w.command(nameOf('role', approval.role ?? ''));
  const roles = approval.missing.map(({ role }) => nameOf('role', role)).join(', ');
  return (
    <>
      {w.signatures}{' '}
      <TextLink to="/approvals/$no" params={{ no: approval.no }} size="sm">
        {approval.no}
      </TextLink>{' '}
      {roles === '' ? '' : w.missing(roles)}
    </>
  );
};

export const Waits = ({ ticket }: { ticket: Ticket }) => {
  const w = useWords(said);
  const say = useWords(formWords);
  const isCustomer = useMe().customer !== undefined;
  const { state, hold, pendingApproval, pendingRollback, fix, changeRecord, next } = ticket;
  const passed = fix?.checks.filter(({ result }) => result === 'pass').map(({ kind }) => kind) ?? [];
  const open = checkKinds.filter((kind) => !passed.includes(kind));
  const checkNames = { function: say.function, data: say.dataCheck, regression: say.regression };
  const lines: [string, ReactNode][] = [];
  if (hold)
    lines.push([
      'hold',
      <>
        {w.hold(say[hold.on])} <Instant at={hold.since} />
        {hold.reason ? ` · ${hold.reason}` : ''}
      </>,
    ]);
  if (pendingApproval) lines.push(['approval', <ApprovalWait key="approval" approval={pendingApproval} />]);
  if (pendingRollback) lines.push(['rollback', `${w.rollback} ${pendingRollback.instructions}`]);
  else if (state === 'verifying' && open.length > 0)
    lines.push(['checks', w.checks(open.map((kind) => checkNames[kind]).join(', '))]);
  if (ticket.unreadSince) lines.push(['unread', isCustomer ? w.sent : w.unread]);
  if (state === 'resolved' && ticket.milestones.acceptedAt) lines.push(['accepted', w.accepted]);
  if (next.includes('close') && changeRecord === undefined) lines.push(['record', w.record]);
  if (lines.length === 0) return null;
  return (
    <Alert color="orange" p="xs" role="status">
      <Stack gap={4}>
        {lines.map(([key, line]) => (
          <div key={key}>{line}</div>
        ))}
      </Stack>
    </Alert>
  );
};
