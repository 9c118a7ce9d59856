/**
 * Notifies a run's author and the vendor's and customer's project managers. Escalations also go to the author's
 * manager.
 */

import type { NoticeText } from '@perennial/compose/notice';
import type { FlowEvent } from '@perennial/domain/platform/flow/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Locale } from '@perennial/messages/translate';
import type { RegisterRepository } from '@perennial/store/customers/register/repository';
import { notify, type Recipient } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { findRecipients } from '@perennial/store/platform/notification/recipients';

export type NotificationDeps = { registers: Pick<RegisterRepository, 'people'>; now: () => number };

/** `customer` is empty for a multi-customer run, which notifies only vendor staff. */
export type NotifiedRun = {
  tenant: string;
  customer: string;
  no: string;
  workflowId: string;
  author: string;
  /** Extra recipients by event kind. */
  others?: Readonly<Record<string, readonly string[]>>;
  /** Pages the author and the leads, by SMS where they have a phone number. */
  isUrgent?: boolean;
};

const addresseesOf = async (
  { registers }: NotificationDeps,
  { tenant, customer, author, workflowId, others = {}, isUrgent }: NotifiedRun,
): Promise<(event: Event) => Recipient[]> => {
  const scope: Scope = { tenant, actor: systemActor, requestId: workflowId };
  const manager = (await registers.people(scope, { ids: [author] }))[0]?.manager;
  const [named, holders] = await Promise.all([
    findRecipients({ registers }, scope, { named: [author, manager, ...Object.values(others).flat()] }),
    findRecipients({ registers }, scope, {
      of: [null, customer],
      roles: [isUrgent ? 'lead' : 'project-manager'],
    }),
  ]);
  return ({ kind }) => {
    const own = [author, ...(kind.endsWith('-escalated') ? [manager] : []), ...(others[kind] ?? [])];
    return [...named.filter(({ id }) => own.includes(id)), ...holders.filter(({ id }) => !own.includes(id))];
  };
};

type Event = Pick<FlowEvent<string>, 'seq' | 'kind'>;

/** The caller passes only the events that warrant a notification. */
export const runNotifications = async <E extends Event>(
  deps: NotificationDeps,
  about: NotifiedRun,
  events: readonly E[],
  textOf: (event: E, locale: Locale) => NoticeText,
): Promise<Delivery[]> => {
  if (events.length === 0) return [];
  const addressees = await addresseesOf(deps, about);
  const { tenant, customer, no, workflowId } = about;
  return events.flatMap((event) =>
    notify({
      id: `${workflowId}/${event.seq}`,
      tenant,
      customer,
      about: no,
      seq: event.seq,
      event: 'escalated',
      ...(about.isUrgent && { byContract: 'sms' }),
      now: deps.now(),
      to: addressees(event),
      text: ({ locale }) => textOf(event, locale),
    }),
  );
};
