import type { Scope } from '@perennial/domain/scope/rules';
import { shorten } from '@perennial/domain/text/rules';
import type { IssueTask } from '@perennial/store/ports';
import type { UseCaseDeps } from '../../deps.ts';
import { endSystemTicket } from '../../ticket/actions/end-system-ticket.ts';
import { moduleOf } from '../../ticket/actions/module-of.ts';
import { openTicket } from '../../ticket/actions/open-ticket.ts';

/** Returns the open ticket with the issue's fingerprint, or opens one, as for an alert. */
export const openIssue = async (deps: UseCaseDeps, scope: Scope, task: IssueTask): Promise<string> => {
  const { no, site, issue, time } = task;
  const fingerprint = `migration/${no}/${issue.kind}/${issue.about}`;
  const known = await deps.store.tickets.findByFingerprint(scope, fingerprint);
  if (known) return known.no;
  const { record } = await openTicket(
    deps,
    scope,
    {
      type: issue.kind === 'requirement' ? 'request' : 'alert',
      title: shorten(issue.title, 200),
      description: issue.description,
      ...(await moduleOf(deps.store, scope, site)),
      site,
      impact: issue.urgent ? 'site' : 'module',
      urgency: issue.urgent ? 'high' : 'normal',
      channel: 'alert',
      requester: { name: no },
      attachments: [],
      fingerprint,
      run: no,
    },
    deps.now(),
    `${fingerprint}/${time}`,
  );
  return record.no;
};

/** A requirement's ticket stays open until those who asked for it have confirmed it. */
const runIsOver = (no: string): string =>
  `迁移 ${no} 已结束，请对照报告确认此需求。\nThe migration ${no} has ended: see its report for what shows this requirement.`;

export const endIssue = async (deps: UseCaseDeps, scope: Scope, task: IssueTask): Promise<void> => {
  const { ticket, no, issue, time } = task;
  if (ticket === undefined) return;
  await endSystemTicket(deps, scope, ticket, {
    id: `gone:${no}/${issue.kind}/${issue.about}/${time}`,
    reason: `${no}: 问题已消除 / The problem no longer blocks or delays the migration`,
    ...(issue.kind === 'requirement' ? { update: runIsOver(no) } : {}),
  });
};
