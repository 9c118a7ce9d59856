import { contractRow } from '@perennial/domain/contracts/contract/schema';
import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { CommandName } from '@perennial/domain/desk/ticket/rules';
import { identityOf } from '@perennial/domain/platform/flow/identity/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { reconcile } from '@perennial/features/customers/recovery/reconcile';
import { ticketCommander } from '@perennial/features/desk/ticket/actions/commander';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import { startTicket } from '@perennial/temporal/start-ticket';
import { type ATicket, aTicket, someTerms } from '@perennial/testkit/flow/a-ticket';
import { aCommand, agent } from '@perennial/testkit/flow/command';
import { freshName } from '@perennial/testkit/stack/fresh';
import type { FlowWorld } from '@perennial/worker/testing/flow-world';
import { expect } from 'vitest';

/** A vendor with a contract, whose tickets run on the world's workers. */
export const vendorIn = async (world: FlowWorld) => {
  const { store, temporal, queues, uri } = world;
  const { client } = temporal;
  const tenant = freshName('north');
  const scope: Scope = { tenant, actor: agent, requestId: 'test' };
  const { matrix } = someTerms();
  const levels = { P1: { clocks: [] }, P2: { clocks: [] }, P3: { clocks: [] } };
  const contract = { id: 'service', customer: 'acme', from: '2020-01-01', to: '2099-12-31', matrix, levels };
  await store.contracts.put(
    scope,
    contractRow.parse({ ...contract, autoCloseAfter: '120h', reopenWithin: '336h' }),
    { reason: 'signed' },
  );
  await store.dataKeys.active(tenant);
  const idOf = ({ no }: { no: string }): string => ticketWorkflowId(tenant, no);
  const stored = async (of: ATicket, over: Partial<TicketRecord> = {}) => {
    const { record: usual, terms, event } = aTicket({ tenant, ...of });
    const record = { ...usual, ...over };
    await store.tickets.open(scope, { record, event, start: { workflowId: idOf(record), input: {} } });
    return { record, terms };
  };
  const listed = (count: number) =>
    expect
      .poll(async () => (await client.workflow.count(`Tenant = '${tenant}'`)).count)
      .toBeGreaterThanOrEqual(count);
  return {
    tenant,
    scope,
    idOf,
    stored,
    listed,
    open: async (of: ATicket = {}): Promise<TicketRecord> => {
      const input = await stored(of);
      const workflowId = idOf(input.record);
      await startTicket(client, { ...input.record, workflowId, input, taskQueue: queues.flow });
      await store.starts.done(workflowId);
      return input.record;
    },
    say: async <N extends CommandName>(
      record: TicketRecord,
      name: N,
      body: CommandBodies[N],
      tickets = store.tickets,
    ) =>
      ticketCommander(client, { ...store, tickets }, 20_000)(
        idOf(record),
        { ...aCommand(name, body), target: identityOf(record) },
        (await store.tickets.get(scope, record.no))?.record ?? record,
      ),
    read: async (no: string) => (await store.tickets.get(scope, no))?.record,
    kinds: async (no: string) =>
      (await store.tickets.timeline(scope, no, { limit: 99 })).items.map(({ kind }) => kind),
    reconcile: async (dryRun = false) => {
      const context = { store, client, dryRun, intakeUrl: 'http://intake', taskQueue: queues.flow };
      const { recovered, restarted, unresolved } = await reconcile(context, { uri, tenant });
      const ids = (findings: { workflowId: string }[]) =>
        findings.map(({ workflowId }) => workflowId.split('/')[2]);
      return {
        recovered: ids(recovered),
        restarted: ids(restarted),
        unresolved: unresolved.map(({ detail }) => detail),
      };
    },
  };
};
