/** The inbox is computed from the records at each request, so it cannot disagree with them. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { type Action, accessMatrix } from '@perennial/domain/platform/access/matrix';
import { may } from '@perennial/domain/platform/access/policy';
import type { StoredRecord } from '@perennial/domain/platform/record/define';
import type { TaskAction } from '@perennial/domain/platform/record/task';
import { isCustomerRole, vendorOf } from '@perennial/domain/scope/rules';
import { startOfDay } from '@perennial/domain/time/china';
import { dateAt } from '@perennial/domain/time/dates';
import { entryOf, type Work } from '@perennial/feature-kit/record/entry';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import type { RecordRepository } from '@perennial/store/platform/record/repository';
import type { Reading, WorkQuery } from '../../../hooks.ts';
import { allRecordTypes } from '../../../record-types.ts';
import { hooks } from '../../../registry/hooks.ts';
import { type InboxView, type Ranked, snoozeEnd, urgencyOf } from '../rules.ts';
import { platformWork } from './platform-work.ts';

export type InboxFilter = {
  view: InboxView;
  days: number;
  customer?: string | undefined;
  site?: string | undefined;
  owner?: string | undefined;
};

type Assignment = { owner: string | undefined; isMine: boolean; isForCustomer: boolean };

/** Refers to its work: an inbox can have thousands of items, and only one page of them needs to be copied. */
export type Item = Ranked & { work: Work; assignment: Assignment; snoozedUntil: number | undefined };

export const itemView = ({ work, assignment, key, dueAt, urgency, snoozedUntil }: Item) => ({
  ...work,
  ...assignment,
  key,
  dueAt,
  urgency,
  snoozedUntil,
});

const customerPermissions = new Set<Action | undefined>(
  accessMatrix.filter(({ roles }) => roles.every(isCustomerRole)).map(({ action }) => action),
);

const recordWork = ({ store, scope, locale, customer }: WorkQuery): Promise<Work[]>[] =>
  allRecordTypes
    .filter(([, type]) => type.tasks)
    .map(async ([collection, type]) => {
      const records = await (store[collection] as RecordRepository<StoredRecord>).withTasks(scope, customer);
      return records.flatMap((record) => {
        const entry = entryOf(type, record, scope, locale);
        return entry
          ? (type.tasks?.(record) ?? []).map((task) => ({
              ...entry,
              permission: type.permissions.write,
              ...task,
            }))
          : [];
      });
    });

/** These end with the person, and are nobody else's work. */
const personalActions: readonly TaskAction[] = ['attend', 'answer', 'read', 'learn'];

/** Work whose owner has left, or is an API key, goes to everybody who may do it. */
const assigner = async (
  { store, scope }: Reading,
  sources: Work[][],
): Promise<(work: Work) => Assignment> => {
  const me = scope.actor.id;
  const owners = new Set<string>();
  const permissions = new Set<Action | undefined>();
  for (const source of sources)
    for (const { owner, permission } of source) {
      if (owner !== undefined) owners.add(owner);
      permissions.add(permission);
    }
  const people = await store.registers.getMany(vendorOf(scope), 'people', [...owners]);
  const staff = await store.registers.ticketStaff(vendorOf(scope), [...owners]);
  const held = new Set([...permissions].filter((permission) => permission && may(scope, permission)));
  return (work) => {
    const person = people.get(work.owner ?? '');
    const needsRole = work.kind === 'ticket' && person?.customer === undefined;
    const isAvailable = person && (needsRole ? staff.get(person.id)?.canWork : !person.deactivatedAt);
    const owner = work.owner === me || isAvailable ? work.owner : undefined;
    return {
      owner,
      isMine: work.isMine ?? (owner ? owner === me : held.has(work.permission)),
      isForCustomer:
        work.isForCustomer ??
        (owner ? person?.customer !== undefined : customerPermissions.has(work.permission)),
    };
  };
};

const isInView = ({ action }: Work, { isMine, isForCustomer }: Assignment, view: InboxView): boolean => {
  if (view === 'open') return true;
  return action !== 'wait' && (view === 'team' ? !isForCustomer : isMine);
};

const workId = ({ kind, no, action, part }: Work, { owner }: Assignment): string =>
  `${kind}/${no}/${action}${part ? `/${part}` : ''}${owner ? `/${owner}` : ''}`;

/** Detects a repeated key. A record's tasks come one after another, so only that record's keys are kept. */
const repeatDetector = (): ((no: string, key: string) => boolean) => {
  let record = { no: '', keys: new Set<string>() };
  return (no, key) => {
    if (record.no !== no) record = { no, keys: new Set() };
    if (record.keys.has(key)) return true;
    record.keys.add(key);
    return false;
  };
};

/** In no order, and made one at a time. `mine` and `snoozed` both return all of the caller's items, some snoozed. */
export const inboxItems = async (
  reading: Reading,
  { view, days, site, owner, ...filter }: InboxFilter,
): Promise<Iterable<Item>> => {
  const { store, scope, now } = reading;
  const person = view === 'mine' || view === 'snoozed' ? scope.actor.id : undefined;
  const through = dateAt(defaultTimeZone, now + days * dayMs);
  const query = { ...reading, person, through, customer: scope.customer ?? filter.customer };
  const [marks, ...found] = await Promise.all([
    person === undefined ? undefined : store.inboxMarks.of(scope),
    ...platformWork(query),
    ...recordWork(query),
    ...hooks.flatMap((one) => one.work?.(query) ?? []),
  ]);
  const assign = await assigner(reading, found);
  const itemOf = (work: Work): Item | undefined => {
    const { action, level } = work;
    if (work.owner !== scope.actor.id && personalActions.includes(action)) return undefined;
    const assignment = assign(work);
    if (
      !isInView(work, assignment, view) ||
      (site && work.site !== site) ||
      (owner && assignment.owner !== owner)
    )
      return undefined;
    const dueAt = work.dueAt ?? (work.dueOn ? startOfDay(work.dueOn) + dayMs - 1 : undefined);
    const isFarOff = work.recurs && dueAt !== undefined && dueAt > startOfDay(through) + dayMs;
    const isOver = action === 'attend' && dueAt !== undefined && dueAt + dayMs < now;
    const key = workId(work, assignment);
    const mark = marks?.get(key);
    if (isFarOff || isOver || (mark && mark.until === undefined)) return undefined;
    const wakesAt = mark?.until === undefined ? 0 : snoozeEnd(mark.at, mark.until, dueAt);
    const snoozedUntil = wakesAt > now ? wakesAt : undefined;
    const urgency = urgencyOf({ action, level, dueAt }, now);
    return { work, assignment, key, action, level, dueAt, urgency, snoozedUntil };
  };
  return {
    *[Symbol.iterator]() {
      const isRepeat = repeatDetector();
      for (const source of found)
        for (const work of source) {
          const item = itemOf(work);
          if (item && !isRepeat(work.no, item.key)) yield item;
        }
    },
  };
};
