import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { IntakeDeps } from '../../../api-deps.ts';
import { giveApproval } from '../../../platform/approval/api/index.ts';
import { customizationMessages } from '../messages.ts';
import { type Customization, customizationSubject, mayTake } from '../rules.ts';

/** Withdraws the requests to the owner that the record no longer waits for. */
export const withdrawSuperseded = async (
  deps: IntakeDeps,
  asker: Scope,
  { no, rev, customer, state, estimate, delivery }: Customization,
): Promise<void> => {
  const { store, now } = deps;
  const scope = vendorOf(asker);
  const awaited = mayTake('agree', state) && (delivery ?? estimate)?.approval;
  const { items } = await store.approvals.list(scope, {
    subject: `${customizationSubject}/${no}`,
    limit: 200,
  });
  for (const approval of items) {
    if (approval.state !== 'pending' || approval.no === awaited || approval.record.version >= rev) continue;
    const { locale = 'zh-CN' } = (await store.registers.get(scope, 'customers', customer)) ?? {};
    const reason = customizationMessages(locale)('superseded', { state });
    await giveApproval(
      deps,
      scope,
      approval,
      { name: 'withdraw', body: { reason } },
      { key: `${rev}`, receivedAt: now() },
    );
  }
};
