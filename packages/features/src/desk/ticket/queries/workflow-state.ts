import type { TicketState } from '@perennial/definitions/desk/ticket/forecast';
import { resumeState } from '@perennial/definitions/desk/ticket/resume-state';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { termsOf } from '../../../contracts/sla/actions/targets.ts';
import type { Store } from '../../../store.ts';
import { withoutSlaClocks } from '../actions/open-ticket.ts';

/** The state of a ticket's workflow, rebuilt from the store. Undefined for imported history, which has no contract. */
export const workflowStateOf = async (
  store: Store,
  scope: Scope,
  record: TicketRecord,
  { events = [], hasApproval = true }: { events?: readonly TicketEvent[]; hasApproval?: boolean } = {},
): Promise<TicketState | undefined> => {
  const contract = await store.contracts.get(vendorOf(scope), record.contract.id, record.contract.version);
  if (!contract) return undefined;
  const agreed = await termsOf(store, scope.tenant, contract, record);
  const terms = record.run === undefined && !record.uncovered ? agreed : withoutSlaClocks(agreed);
  return resumeState({ record, terms, events, hasApproval });
};
