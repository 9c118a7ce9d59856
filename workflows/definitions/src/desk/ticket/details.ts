/** A ticket's current details in Temporal UI. */

import type { Clock } from '@perennial/domain/contracts/sla/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import type { Display } from '@perennial/domain/platform/flow/display/rules';
import { type DetailsWriter, detailsWriter, type Row } from '../../platform/flow/details.ts';

const clockText = ({ t, time, duration, list }: DetailsWriter, clock: Clock): string => {
  const { state, stoppedAt, breachedAt, asOf, overrunMs, dueAt } = clock;
  switch (state) {
    case 'met':
      return `${t('已达标', 'met')} ${time(stoppedAt ?? asOf)}`;
    case 'breached':
      return list([
        `${t('已超时', 'breached')} ${time(breachedAt ?? asOf)}`,
        overrunMs ? `${t('超出', 'over by')} ${duration(overrunMs)}` : undefined,
      ]);
    case 'paused': {
      const [used, target] = [duration(clock.elapsedMs), duration(clock.targetMs)];
      return t(`已暂停，已用 ${used}，共 ${target}`, `paused after ${used} of ${target}`);
    }
    case 'running':
      return dueAt === null ? t('计时中', 'running') : `${t('截止', 'due')} ${time(dueAt)}`;
    case 'cancelled':
      return t('已取消', 'cancelled');
  }
};

const waitingFor = ({ t, labelled }: DetailsWriter, record: TicketRecord): string | undefined => {
  const { hold, pendingApproval, pendingRollback } = record;
  if (hold) {
    const parties = {
      customer: t('客户', 'the customer'),
      vendor: t('第三方供应商', 'a third party'),
      window: t('约定窗口', 'the agreed window'),
    };
    return labelled(parties[hold.on], hold.reason);
  }
  if (pendingApproval?.no) return `${t('审批', 'approval')} ${pendingApproval.no}`;
  if (pendingApproval) return t('组长批准', 'approval by a lead');
  return pendingRollback && labelled(t('人工回退', 'manual rollback'), pendingRollback.instructions);
};

/** The SLA targets that are still to be met, the earliest first. */
const openTargets = ({ clocks }: TicketRecord): { name: string; at: number }[] =>
  clocks
    .flatMap(({ name, state, dueAt, stoppedAt }) =>
      (state === 'running' || state === 'breached') && !stoppedAt && dueAt !== null
        ? { name, at: dueAt }
        : [],
    )
    .sort((a, b) => a.at - b.at);

/** The usual course of a ticket. */
const nextStates: Partial<Record<TicketRecord['state'], TicketRecord['state']>> = {
  'new': 'triaged',
  'triaged': 'responded',
  'responded': 'in-progress',
  'in-progress': 'verifying',
  'waiting': 'in-progress',
  'approving': 'verifying',
  'verifying': 'resolved',
  'resolved': 'closed',
};

const taskOf = (w: DetailsWriter, record: TicketRecord): Row => {
  const { t } = w;
  const [target] = openTargets(record);
  const waiting = waitingFor(w, record);
  if (waiting) return w.task(t('等待', 'Waiting for'), waiting, target?.at);
  const isResolved = record.state === 'resolved';
  if (isResolved && record.milestones.acceptedAt === undefined)
    return w.task(t('等待', 'Waiting for'), t('客户确认', 'the customer’s confirmation'));
  const who = record.assignee ?? record.group;
  const what = isResolved ? t('关闭工单', 'close the ticket') : w.name('clock', target?.name ?? 'resolution');
  return w.task(
    who ? t(`须由 ${who} 处理`, `${who} must act`) : t('须由服务台处理', 'The service desk must act'),
    what,
    target?.at,
  );
};

export const currentDetails = (record: TicketRecord, display: Display): string => {
  const w = detailsWriter(display);
  const { t } = w;
  const { no, level, customer, title, context, assignee, group } = record;
  const kind = record.class ?? record.requestKind;
  const next = nextStates[record.state];
  return w.render(
    [no, level, customer, title],
    [
      ...w.overview({
        offline: [],
        progress: [t('状态', 'State'), w.name('ticketState', record.state)],
        tasks: isEnded(record.state) ? undefined : [taskOf(w, record)],
        next: next && w.name('ticketState', next),
      }),
      [t('处理人', 'Assignee'), assignee],
      ...record.clocks.map(
        (clock): Row => [
          w.labelled(t('时限', 'Clock'), w.name('clock', clock.name)),
          clockText(w, clock),
          clock.state === 'breached',
        ],
      ),
      [t('分类', 'Class'), kind && w.name('category', kind)],
      [t('站点', 'Site'), w.list([context.siteName, record.module, context.installedVersion])],
      [t('维护组', 'Group'), group],
    ],
    record.updatedAt,
  );
};
