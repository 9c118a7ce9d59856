/** The repository of a record type: tenant and customer scope, revisions, audit and paging. */

import type { improvement } from '@perennial/domain/contracts/improvement/record';
import { DomainError } from '@perennial/domain/errors';
import { overlapsPeriod } from '@perennial/domain/platform/access/period';
import {
  fieldValue,
  idOf,
  type RecordOf,
  type RecordType,
  type StoredRecord,
} from '@perennial/domain/platform/record/define';
import { perRecordType, type RecordCollection } from '@perennial/domain/platform/record/layout';
import type { Edit } from '@perennial/domain/platform/record/lifecycle';
import type { RecordQuery } from '@perennial/domain/platform/record/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Model, mongo } from 'mongoose';
import type { StoreContext } from '../../core/context.ts';
import { pageOf, pairCursor } from '../../core/cursor.ts';
import { containing, type LookupQuery } from '../../core/lookup.ts';
import { guarded } from '../../core/outage.ts';
import type { Page } from '../../core/page.ts';
import { atOwnSites, reach } from '../../core/reach.ts';
import type { Session } from '../../core/transaction.ts';
import { numberAllocator } from '../../desk/ticket/number.ts';
import { misfiledTickets } from '../../desk/ticket/readers.ts';
import { appendAudit } from '../audit/append.ts';
import { entryOf } from '../audit/entry.ts';
import { syncRecordJobs } from '../job/write.ts';
import type { Delivery } from '../notification/port.ts';
import { queueDeliveries } from '../notification/queue.ts';
import { noteReferenceChange } from '../reference/version.ts';
import { modelsOn } from './model.ts';
import { type RecordRow, sortPathOf } from './row.ts';

/** More work for the transaction that saves a record. */
type Also<R> = (session: Session, record: R) => Promise<void>;

export interface RecordRepository<R> {
  /** Returns undefined for a record outside the scope, too. */
  get(scope: Scope, id: string): Promise<R | undefined>;
  /** Without `limit`, returns every match. */
  list(scope: Scope, query?: RecordQuery): Promise<Page<R>>;
  /** Returns the existing record if one has this id, or is open and has the same `unique` fields. */
  create(scope: Scope, draft: Omit<R, 'tenant' | 'rev' | 'no'>, action?: string, also?: Also<R>): Promise<R>;
  /**
   * Stores the result of `edit` with its audit event and notifications, in one transaction. `edit` may run several
   * times, and returns undefined to change nothing. Returns undefined if the record is not found.
   */
  update(
    scope: Scope,
    id: string,
    edit: (old: R) => (Edit<R> & { deliveries?: Delivery[] }) | undefined,
    also?: Also<R>,
  ): Promise<R | undefined>;
  /** The records that may have tasks. Closed ones are included only for a single customer. */
  withTasks(scope: Scope, customer?: string): Promise<R[]>;
  /** The newest records whose id or a stored title contains `text`. */
  lookUp(scope: Scope, query: LookupQuery): Promise<R[]>;
  /** The open records of every tenant, for background jobs. */
  allOpen(): Promise<R[]>;
  /** Stores records that the caller knows to be new, in a fixed number of round trips. */
  insertAll(scope: Scope, drafts: Omit<R, 'tenant' | 'rev' | 'no'>[], action: string): Promise<void>;
  /** Its writes as part of the caller's transaction. */
  within(session: Session): Promise<Pick<RecordRepository<R>, 'insertAll' | 'update'>>;
}

const recordRepository = <R extends StoredRecord>(
  context: StoreContext,
  type: RecordType<R>,
  model: () => Promise<Model<RecordRow>>,
): RecordRepository<R> => {
  const { rows, transact, now } = context;
  const { name, prefix, indexes = [], customerPath = 'customer', unique } = type;
  const nextNumber = numberAllocator(context, name);
  const sortPath = sortPathOf(type);
  const [order, beyond] = type.newestFirst ? ([-1, '$lt'] as const) : ([1, '$gt'] as const);

  const scoped = async (scope: Scope, { tenant, customer }: Pick<Scope, 'tenant' | 'customer'> = scope) => ({
    tenant,
    ...atOwnSites(scope, `${name}.site`),
    ...(customer !== undefined && { [`${name}.${customerPath}`]: customer }),
    ...(type.isPartOfTicket && {
      [`${name}.ticket`]: { $nin: await misfiledTickets(rows, { tenant, customer }) },
    }),
  });
  // `$eq` keeps a value from being read as a query operator.
  const equalTo = (fields: [string, unknown][]) =>
    Object.fromEntries(
      fields.map(([field, value]) => [
        indexes.includes(field) ? field : `${name}.${field}`,
        { $eq: value ?? null },
      ]),
    );
  const recordOf = (row: RecordRow): R => row[name] as R;
  const isReadable = (scope: Scope, record: R): boolean => {
    const span = scope.period && type.spanOf?.(record);
    return !span || overlapsPeriod(scope, span.from, span.to);
  };
  const findOne = async (
    scope: Scope,
    filter: object,
    session: Session | null = null,
  ): Promise<R | undefined> => {
    const row = await (await model())
      .findOne({ ...filter, ...(await scoped(scope)) })
      .session(session)
      .lean();
    return row && isReadable(scope, recordOf(row)) ? recordOf(row) : undefined;
  };

  // Each of these paths has an index: one without would make the whole `$or` scan the tenant's records.
  const customerPaths = [`${name}.${customerPath}`, ...(type.customerPath ? ['customer'] : [])];
  const ofCustomer = (customer: string | undefined) =>
    customer === undefined ? {} : { $and: [{ $or: customerPaths.map((path) => ({ [path]: customer })) }] };
  const newest = async (scope: Scope, filter: object, limit = 0): Promise<R[]> => {
    const owner = reach(scope, type.permissions.read);
    if (!owner) return [];
    const found = await (await model())
      .find({ ...filter, ...(await scoped(scope, owner)) })
      .sort(limit === 0 ? {} : { [sortPath]: -1, _id: -1 })
      .limit(limit)
      .lean();
    return found.map(recordOf).filter((record) => isReadable(scope, record));
  };

  /** An edit as it is stored: the record, its row, and its audit event. */
  const prepare = ({ record: given, action, ...noted }: Edit<R>) => {
    // MongoDB would store an undefined member as null.
    const record: R = JSON.parse(JSON.stringify(given));
    const { tenant, customer, rev } = record;
    const id = idOf(type, record);
    const indexed = Object.fromEntries(indexes.map((field) => [field, fieldValue(record, field)]));
    const isOpen = type.isOpen(record);
    const row = { _id: `${tenant}/${id}`, tenant, customer, ...indexed, isOpen, [name]: record };
    const event = { ...noted, type: name, id, customer, action: `${name}.${action}`, at: now(), rev, record };
    return { record, row, event, job: { tenant, id, isOpen } };
  };

  const save = async (session: Session, scope: Scope, edit: Edit<R>, also?: Also<R>): Promise<R> => {
    const { record, row, event, job } = prepare(edit);
    await also?.(session, record);
    if (record.rev === 1) await (await model()).create([row], { session });
    else await (await model()).replaceOne({ _id: row._id }, row, { session });
    if (name === 'ticket-rule') noteReferenceChange(rows.referenceVersions, session);
    await syncRecordJobs(rows, session, name, job);
    await appendAudit(rows, session, [entryOf(scope, event)]);
    return record;
  };

  const numbered = async ({ tenant }: Scope, draft: object): Promise<R> => {
    const number = prefix && { no: `${prefix}${await nextNumber(tenant)}` };
    return { ...draft, ...number, tenant, rev: 1 } as unknown as R;
  };

  return {
    get: (scope, id) => findOne(scope, { _id: `${scope.tenant}/${id}` }),
    async list(scope, { limit, cursor, ...filter } = {}) {
      const owner = reach(scope, type.permissions.read);
      if (!owner) return { items: [] };
      const after = pairCursor(cursor);
      const found = await (await model())
        .find({
          ...equalTo(Object.entries(filter).filter(([, value]) => value !== undefined)),
          ...(after && {
            $or: [
              { [sortPath]: { [beyond]: after[0] } },
              { [sortPath]: after[0], _id: { [beyond]: after[1] } },
            ],
          }),
          ...(await scoped(scope, owner)),
        })
        .sort({ [sortPath]: order, _id: order })
        .limit(limit === undefined ? 0 : limit + 1)
        .lean();
      const page = pageOf(found, limit ?? found.length, recordOf, (row) => [
        fieldValue(recordOf(row), type.sortBy ?? 'openedAt'),
        row._id,
      ]);
      return { ...page, items: page.items.filter((record) => isReadable(scope, record)) };
    },
    async create(scope, draft, action = 'opened', also = undefined) {
      const { tenant } = scope;
      const record = await numbered(scope, draft);
      const same = unique
        ? { isOpen: true, ...equalTo(unique.map((field) => [field, fieldValue(record, field)])) }
        : { _id: `${tenant}/${idOf(type, record)}` };
      return transact(async (session) => {
        const known = await findOne(scope, same, session);
        if (known) return known;
        // Two transactions that both found nothing must conflict, or both would insert.
        if (unique)
          await rows.grantLocks.updateOne(
            { _id: `${tenant}/record/${name}` },
            { $inc: { count: 1 } },
            { upsert: true, session },
          );
        return save(session, scope, { record, action }, also);
      });
    },
    async insertAll(scope, drafts, action) {
      if (drafts.length === 0) return;
      const records = await Promise.all(drafts.map((draft) => numbered(scope, draft)));
      const prepared = records.map((record) => prepare({ record, action }));
      await transact(async (session) => {
        // A number is new, but an id may have been taken since the caller looked.
        const ids = prepared.map(({ row }) => row._id);
        const taken = prefix ? undefined : await findOne(scope, { _id: { $in: ids } }, session);
        if (taken)
          throw new DomainError('revision.conflict', msg('record.exists', { id: idOf(type, taken) }));
        await (await model()).insertMany(
          prepared.map(({ row }) => row),
          { session },
        );
        for (const { job } of prepared) await syncRecordJobs(rows, session, name, job);
        await appendAudit(
          rows,
          session,
          prepared.map(({ event }) => entryOf(scope, event)),
        );
      });
    },
    update: (scope, id, edit, also) =>
      transact(async (session) => {
        const old = await findOne(scope, { _id: `${scope.tenant}/${id}` }, session);
        const edited = old && edit(old);
        if (!old || !edited) return old;
        const { deliveries = [], record, ...noted } = edited;
        await queueDeliveries(rows, session, deliveries);
        return save(session, scope, { ...noted, record: { ...record, rev: old.rev + 1 } }, also);
      }),
    withTasks(scope, customer = scope.customer) {
      const states = customer !== undefined && type.customerTaskStates;
      const waiting = states ? { $or: [{ isOpen: true }, { state: { $in: states } }] } : { isOpen: true };
      return newest(scope, { ...waiting, ...ofCustomer(customer) });
    },
    lookUp(scope, { text, customer, site, limit }) {
      const paths = [type.idField, ...(type.page?.titlePaths ?? [])];
      const filter = {
        ...containing(text, name, paths),
        ...ofCustomer(customer),
        ...(site && equalTo([['site', site]])),
      };
      return newest(scope, filter, limit);
    },
    within: async (session) =>
      recordRepository({ ...context, transact: (work) => work(session) }, type, model),
    allOpen: async () => (await (await model()).find({ isOpen: true }).sort({ _id: 1 }).lean()).map(recordOf),
  };
};

/** Every record type, by collection. The store itself reads only improvements. */
export type AnyRecordTypes = Record<RecordCollection, RecordType> & { improvements: typeof improvement };

export type RepositoriesOf<Types> = { [Name in keyof Types]: RecordRepository<RecordOf<Types[Name]>> };

export const recordRepositories = <Types extends AnyRecordTypes>(
  context: StoreContext,
  client: mongo.MongoClient,
  types: Types,
): RepositoriesOf<Types> => {
  const modelOf = modelsOn(client);
  return perRecordType((_, collection) => {
    const type: RecordType = types[collection];
    return guarded(recordRepository(context, type, () => modelOf(type, collection)));
  }) as RepositoriesOf<Types>;
};
