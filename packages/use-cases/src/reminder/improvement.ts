/** Reminds the owner of an overdue action every week, until it is done or rescheduled. */
import type { Improvement } from '@perennial/domain/improvement/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { overdueText } from '@perennial/i18n/improvement';
import { notify } from '@perennial/store/delivery/notify';
import { staffOrLeads } from '@perennial/store/delivery/recipients';
import type { ReminderDeps } from './deps.ts';

export const askForImprovement = async (deps: ReminderDeps, action: Improvement): Promise<void> => {
  const { tenant, no, customer, owner, rev } = action;
  const scope: Scope = { tenant, actor: systemActor, requestId: no };
  const letters = notify({
    id: `improvement/${tenant}/${no}/${rev}`,
    ...{ tenant, customer, event: 'reminder', about: no, now: deps.now() },
    to: await staffOrLeads(deps.store, scope, [owner]),
    text: ({ locale }) => overdueText(action, locale),
  });
  await deps.store.improvements.reminded(action, letters);
};
