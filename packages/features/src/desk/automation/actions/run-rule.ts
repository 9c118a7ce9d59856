/** Runs the actions of a rule whose conditions a ticket has met. Safe to repeat. */

import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { ruleLimits, type TicketRule } from '@perennial/domain/desk/ticket-rule/rules';
import { parseRunId, type RuleRun } from '@perennial/domain/desk/ticket-rule/runs';
import { DomainError, httpStatus } from '@perennial/domain/errors';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { isRule, ruleActor, type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { localized } from '@perennial/messages/localize';
import { everyItem } from '@perennial/store/every-item';
import type { JobDeps } from '../../../background.ts';
import { isOver } from '../../ticket/actions/end-system-ticket.ts';
import { envelopeOf } from '../../ticket/actions/envelope.ts';
import { giveCommand } from '../../ticket/actions/give-command.ts';
import { checkNames } from '../../ticket/api/index.ts';
import { automationMessages } from '../messages.ts';

type Deps = Pick<JobDeps, 'store' | 'command' | 'now' | 'displayOf'>;

const eventOf = { assign: 'assigned', tag: 'tagged', updates: 'note-added' } as const;
type Command = { [N in keyof typeof eventOf]: { name: N; body: CommandBodies[N] } }[keyof typeof eventOf];

type Context = { run: RuleRun; rule: TicketRule; ticket: TicketRecord; events: TicketEvent[] };

/** The assignment and the tags. An assignment that a person has made since the trigger stays. */
const changesOf = ({ run, rule, ticket, events }: Context): Command[] => {
  const { assignee, group, tags } = rule.actions;
  const isOvertaken = events.some(
    ({ kind, seq, actor, requestId }) =>
      kind === 'assigned' && (isRule(actor) ? parseRunId(requestId).origin : seq) > run.origin,
  );
  const differs =
    (assignee ?? ticket.assignee) !== ticket.assignee || (group ?? ticket.group) !== ticket.group;
  const commands: Command[] = [];
  if (run.assigns && differs && !isOvertaken) commands.push({ name: 'assign', body: { assignee, group } });
  if (tags) commands.push({ name: 'tag', body: { add: tags } });
  return commands;
};

const isRefusal = (e: unknown): e is DomainError =>
  e instanceof DomainError && e.code !== 'flow.notStarted' && httpStatus[e.code] < 500;

const runActions = async (deps: Deps, scope: Scope, context: Context): Promise<void> => {
  const { run, rule, ticket, events } = context;
  const actor = ruleActor(rule);
  const { locale } = await deps.displayOf(scope.tenant);
  const t = automationMessages(locale);
  const byRules = events.filter((event) => isRule(event.actor));
  // The workflow ignores a repeated command id, but it remembers only the latest ones.
  const done = byRules.filter(
    (event) => event.actor.id === actor.id && parseRunId(event.requestId).origin === run.origin,
  );
  const send = async ({ name, body }: Command, id = `${actor.id}/${run.origin}/${name}`): Promise<void> => {
    if (done.some(({ kind }) => kind === eventOf[name])) return;
    const head = { id, actor, receivedAt: deps.now(), requestId: scope.requestId };
    await giveCommand(deps, ticket, envelopeOf(name, head, body));
  };
  const note = (text: string, mentions?: string[]): Command => ({
    name: 'updates',
    body: { text, mentions, visibility: 'internal' },
  });

  if (done.length === 0 && byRules.length >= ruleLimits.actionsPerTicket) {
    const text = t('limitReached', { max: ruleLimits.actionsPerTicket });
    if (!byRules.some(({ data }) => data.text === text)) await send(note(text), 'rule-limit');
    return;
  }
  const { notify } = rule.actions;
  const lines = notify ? [t('notified')] : [];
  for (const command of changesOf(context)) {
    try {
      await checkNames(deps.store, scope, command);
      await send(command);
    } catch (e) {
      if (!isRefusal(e)) throw e;
      lines.push(t('refused', { why: localized(e.text, locale).message }));
    }
  }
  if (lines.length > 0) await send(note(lines.join('\n'), notify));
};

export const runRule = async (deps: Deps, job: Job): Promise<JobProgress> => {
  const { tickets, ticketRules, jobs } = deps.store;
  const scope = vendorOf({ tenant: job.tenant, requestId: job.id });
  const run = parseRunId(job.id);
  const [rule, found] = await Promise.all([ticketRules.get(scope, run.rule), tickets.get(scope, run.ticket)]);
  if (rule?.active && found && !found.archived) {
    const events = await everyItem((page) => tickets.timeline(scope, run.ticket, page));
    try {
      await runActions(deps, scope, { run, rule, ticket: found.record, events });
    } catch (e) {
      // A ticket that has ended in the meantime takes no note.
      if (!isOver(e)) throw e;
    }
  }
  await jobs.finish('ticket-rule', job);
  return jobDone;
};
