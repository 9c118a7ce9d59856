import type { Scope } from '@perennial/domain/scope/rules';
import type { IssueTask } from '@perennial/store/delivery/migration-issue/port';
import type { UseCaseDeps } from '../../../deps.ts';
import { endSystemTicket, giveSystemCommand } from '../../../desk/ticket/actions/end-system-ticket.ts';
import { openFinding } from '../../../desk/ticket/actions/finding.ts';

export const openIssue = (deps: UseCaseDeps, scope: Scope, task: IssueTask): Promise<string> => {
  const { no, site, issue, time } = task;
  const fingerprint = `migration/${no}/${issue.kind}/${issue.about}`;
  return openFinding(deps, scope, {
    key: `${fingerprint}/${time}`,
    fingerprint,
    site,
    run: no,
    type: issue.kind === 'requirement' ? 'request' : 'alert',
    texts: () => ({ title: issue.title, description: issue.description }),
    impact: issue.urgent ? 'site' : 'module',
    urgency: issue.urgent ? 'high' : 'normal',
  });
};

/** A requirement's ticket stays open until those who asked for it have confirmed it. */
const runIsOver = (no: string): string =>
  `迁移 ${no} 已结束，请对照报告确认此需求。\nThe migration ${no} has ended: see its report for what shows this requirement.`;

export const endIssue = async (deps: UseCaseDeps, scope: Scope, task: IssueTask): Promise<void> => {
  const { ticket, no, issue, time } = task;
  if (ticket === undefined) return;
  const id = `gone:${no}/${issue.kind}/${issue.about}/${time}`;
  if (issue.kind !== 'requirement') {
    const reason = `${no}: 问题已消除 / The problem no longer blocks or delays the migration`;
    return endSystemTicket(deps, scope, ticket, { id, reason });
  }
  const found = await deps.store.tickets.get(scope, ticket);
  if (found?.archived === false)
    await giveSystemCommand(deps, scope, found.record, id, 'updates', {
      text: runIsOver(no),
      visibility: 'public',
    });
};
