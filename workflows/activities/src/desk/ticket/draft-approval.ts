import { createHash } from 'node:crypto';
import { fixSummary } from '@perennial/compose/summary/change';
import type { TicketActivities } from '@perennial/definitions/desk/ticket/activities';
import { fixContent, fixStatement } from '@perennial/domain/desk/ticket/fix-approval';
import { pendingApproval } from '@perennial/domain/platform/approval/pending';
import { policies } from '@perennial/domain/platform/approval/policies';
import { canonicalize } from '@perennial/domain/platform/signature/canonicalize';
import { systemActor } from '@perennial/domain/scope/rules';
import { registeredName } from '@perennial/store/customers/register/name';
import type { RegisterRepository } from '@perennial/store/customers/register/repository';
import { approvalWorkflowId } from '@perennial/temporal/ids';

export type DraftDeps = { registers: Pick<RegisterRepository, 'get'> };

/** Deterministic for a given fix, apart from the lookup of names. */
export const draftApproval =
  ({ registers }: DraftDeps): TicketActivities['draftApproval'] =>
  async ({ record: ticket, no, policy: id, author }) => {
    const { tenant, customer, fix } = ticket;
    const scope = { tenant, actor: systemActor, requestId: no };
    const person = await registers.get(scope, 'people', author.id);
    const site = await registeredName({ registers }, scope, 'sites', ticket.site);
    const { name = ticket.module, nameZh = name } =
      (await registers.get(scope, 'modules', ticket.module)) ?? {};
    const policy = policies[id];
    const [attempt, openedAt] = [fix?.attempt ?? 1, fix?.proposedAt ?? ticket.updatedAt];
    return pendingApproval({
      tenant,
      customer,
      no,
      subject: { type: 'ticket', id: ticket.no },
      gate: 'fix',
      attempt,
      title: `${ticket.title}: ${fix?.summary ?? ''}`.slice(0, 200),
      statement: fixStatement(ticket),
      summary: fixSummary(ticket, { site, module: { 'zh-CN': nameZh, 'en': name } }, policy),
      record: {
        type: 'fix',
        id: ticket.no,
        version: attempt,
        hash: createHash('sha256')
          .update(canonicalize(fixContent(ticket)))
          .digest('hex'),
      },
      policy,
      author: { id: author.id, name: person?.name ?? author.name ?? author.id },
      openedAt,
      seq: 0,
      workflow: { id: approvalWorkflowId(tenant, no) },
    });
  };
