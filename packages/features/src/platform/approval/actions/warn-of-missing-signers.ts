/** Notifies the author and the administrators of each open approval that nobody can sign. */

import { missingSigners } from '@perennial/compose/approval';
import { titleIn } from '@perennial/compose/summary/read';
import { blockingSeats } from '@perennial/domain/platform/approval/signers';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { signerMessages } from '@perennial/messages/platform/signers';
import { everyItem } from '@perennial/store/every-item';
import { notify } from '@perennial/store/platform/notification/notify';
import { staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { Store } from '../../../store.ts';

type Deps = { store: Store; now: () => number; consoleUrl: string };

const weekMs = 7 * 86_400_000;

const warnVendor = async ({ store, now, consoleUrl }: Deps, tenant: string): Promise<void> => {
  const scope: Scope = { tenant, actor: systemActor, requestId: 'missing-signers' };
  const open = await everyItem((page) => store.approvals.list(scope, { ...page, open: true }));
  if (open.length === 0) return;
  const holders = await store.identity.grants.holders(tenant, now());
  const administrators = holders.filter(({ role }) => role === 'administrator').map(({ person }) => person);
  for (const approval of open) {
    const seats = blockingSeats(approval, holders, now());
    if (seats.length === 0) continue;
    const { no, author, openedAt } = approval;
    const week = Math.floor((now() - openedAt) / weekMs);
    const deliveries = notify({
      id: `missing-signers/${tenant}/${no}/${seats.map(({ role }) => role).join('+')}.${week}`,
      tenant,
      event: 'reminder',
      about: no,
      now: now(),
      to: await staffOrLeads(store, scope, [author.id, ...administrators], 'approval.read'),
      text: ({ locale }) => {
        const s = signerMessages(locale);
        const nobody = s('nobody', { roles: missingSigners(seats, locale) });
        const title = titleIn(approval, locale);
        const paragraphs = [nobody, s('mail.text', { title }), s('why'), `${consoleUrl}/approvals/${no}`];
        return { subject: s('mail.subject', { title }), text: paragraphs.join('\n\n') };
      },
    });
    await store.deliveries.queue(deliveries);
  }
};

/** A periodic task, because a role can also end without a request: a grant or its training expires. */
export const warnOfMissingSigners = async (deps: Deps): Promise<void> => {
  for (const tenant of await deps.store.calendars.tenants()) await warnVendor(deps, tenant);
};
