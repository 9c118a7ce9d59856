/** The inbox is computed from the records at each request, so it cannot disagree with them. */

import { type Action, accessMatrix } from '@perennial/domain/access/matrix';
import { may } from '@perennial/domain/access/policy';
import { dayMs } from '@perennial/domain/calendar/dates';
import type { StoredRecord } from '@perennial/domain/record/define';
import type { TaskAction } from '@perennial/domain/record/task';
import { isCustomerRole, vendorOf } from '@perennial/domain/scope/rules';
import { startOfDay } from '@perennial/domain/time/china';
import { dateAt } from '@perennial/domain/time/dates';
import { entryOf, type Work } from '@perennial/feature-kit/record/entry';
import type { RecordRepository } from '@perennial/store/record/repository';
import type { Reading, WorkQuery } from '../../hooks.ts';
import { allRecordTypes } from '../../record-types.ts';
import { hooks } from '../../registry/hooks.ts';
import { byUrgency, type InboxView, snoozeEnd, type Urgency, urgencyOf } from '../rules.ts';
import { platformWork } from './platform-work.ts';

export type InboxFilter = {
  view: InboxView;
  days: number;
  customer?: string | undefined;
  site?: string | undefined;
  owner?: string | undefined;
};

export type Item = Work & { key: string; urgency: Urgency; snoozedUntil?: number };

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
const assign = async ({ store, scope }: Reading, all: Work[]): Promise<Work[]> => {
  const me = scope.actor.id;
  const shared = all.filter(({ action, owner }) => owner === me || !personalActions.includes(action));
  const people = await store.registers.getMany(vendorOf(scope), 'people', [
    ...new Set(shared.flatMap(({ owner }) => owner ?? [])),
  ]);
  const permissions = new Set(shared.map(({ permission }) => permission));
  const held = new Set([...permissions].filter((permission) => permission && may(scope, permission)));
  return shared.map((work) => {
    const person = people.get(work.owner ?? '');
    const owner = work.owner === me || (person && !person.deactivatedAt) ? work.owner : undefined;
    return {
      ...work,
      owner,
      isMine: work.isMine ?? (owner ? owner === me : held.has(work.permission)),
      isForCustomer:
        work.isForCustomer ??
        (owner ? person?.customer !== undefined : customerPermissions.has(work.permission)),
    };
  });
};

const isInView = ({ action, isMine, isForCustomer }: Work, view: InboxView): boolean => {
  if (view === 'open') return true;
  return action !== 'wait' && (view === 'team' ? !isForCustomer : isMine === true);
};

/** Most urgent first. `mine` and `snoozed` both return all of the caller's items, with `snoozedUntil` on some. */
export const inboxItems = async (
  reading: Reading,
  { view, days, site, owner, ...filter }: InboxFilter,
): Promise<Item[]> => {
  const { store, scope, now } = reading;
  const person = view === 'mine' || view === 'snoozed' ? scope.actor.id : undefined;
  const through = dateAt('Asia/Shanghai', now + days * dayMs);
  const query = { ...reading, person, through, customer: scope.customer ?? filter.customer };
  const [marks, ...found] = await Promise.all([
    person === undefined ? undefined : store.inboxMarks.of(scope),
    ...platformWork(query),
    ...recordWork(query),
    ...hooks.flatMap((one) => one.work?.(query) ?? []),
  ]);
  const items = new Map<string, Item>();
  for (const work of await assign(reading, found.flat())) {
    if (!isInView(work, view) || (site && work.site !== site) || (owner && work.owner !== owner)) continue;
    const dueAt = work.dueAt ?? (work.dueOn ? startOfDay(work.dueOn) + dayMs - 1 : undefined);
    const isFarOff = work.recurs && dueAt !== undefined && dueAt > startOfDay(through) + dayMs;
    const isOver = work.action === 'attend' && dueAt !== undefined && dueAt + dayMs < now;
    const key = [work.kind, work.no, work.action, work.part, work.owner].filter(Boolean).join('/');
    const mark = marks?.get(key);
    if (isFarOff || isOver || (mark && mark.until === undefined)) continue;
    const snoozedUntil = mark?.until === undefined ? 0 : snoozeEnd(mark.at, mark.until, dueAt);
    const urgency = urgencyOf({ action: work.action, level: work.level, dueAt }, now);
    items.set(key, { ...work, key, dueAt, urgency, ...(snoozedUntil > now && { snoozedUntil }) });
  }
  return [...items.values()].sort(byUrgency);
};
