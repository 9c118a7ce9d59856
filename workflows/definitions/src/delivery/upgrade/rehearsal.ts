/** Starts the rehearsal. One on a scratch copy runs on a production machine, so it waits for the customer's signature. */
import type { UpgradeGate } from '@perennial/domain/delivery/upgrade/run/phases/rules';
import { gateOf, requestApproval } from '../../platform/flow/gates.ts';
import type { Draft } from './draft.ts';

export const beginRehearsal = (draft: Draft): void => {
  const { state } = draft;
  const { record } = state;
  const { rehearsalGate } = record.terms;
  if (rehearsalGate !== 'scratch') {
    state.rehearsal = rehearsalGate === 'waiver' ? 'ended' : 'running';
    return;
  }
  const last = gateOf<UpgradeGate>(record, 'scratch');
  const consent = last?.planHash === record.planHash && !last.replaced ? last.state : undefined;
  state.rehearsal = consent === 'executing' ? 'running' : 'none';
  if (consent === 'executing') state.scratchCopy = true;
  else if (consent !== 'pending') requestApproval<UpgradeGate>(draft, 'scratch', 'customer');
};
