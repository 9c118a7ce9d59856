/** Reminds a change's author to assess its effect. Repeated reminders also go to the leads. */

import { assessText } from '@perennial/compose/change-notice';
import type { ChangeRecord } from '@perennial/domain/delivery/change/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { notify } from '@perennial/store/platform/notification/notify';
import { staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { ReminderDeps } from './deps.ts';

export const askForAssessment = async (deps: ReminderDeps, record: ChangeRecord): Promise<void> => {
  const { tenant, no, customer = '', author, effectiveness } = record;
  const scope: Scope = { tenant, actor: systemActor, requestId: no };
  const now = deps.now();
  const again = effectiveness?.remindedAt !== undefined;
  const asked = await staffOrLeads(deps.store, scope, [author.id]);
  const leads = again ? await staffOrLeads(deps.store, scope, []) : [];
  const people = new Map([...asked, ...leads].map((person) => [person.id, person]));
  const letters = notify({
    id: `change/${tenant}/${no}/assess-${record.rev}`,
    tenant,
    customer,
    event: 'reminder',
    about: no,
    now,
    to: [...people.values()],
    text: ({ locale }) => assessText(record, locale),
  });
  await deps.store.changes.reminded(record, letters);
};
