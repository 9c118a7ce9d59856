import { daySpanOf } from '@perennial/domain/contracts/entitlement/days';
import type { StoredRecord } from '@perennial/domain/platform/record/define';
import type { Scope } from '@perennial/domain/scope/rules';
import type { RecordRepository } from '@perennial/store/platform/record/repository';
import { allRecordTypes } from '../../../record-types.ts';
import type { Store } from '../../../store.ts';
import type { Statement, Work } from '../model.ts';

type Done = { title?: string; from: number; to: number };

const titleOf = async (store: Store, scope: Scope, subject: string): Promise<string | undefined> => {
  const [no = '', prefix] = /^([A-Z]+-)\d+/.exec(subject) ?? [];
  const [collection, type] = allRecordTypes.find(([, one]) => prefix && one.prefix === prefix) ?? [];
  const record = collection && (await (store[collection] as RecordRepository<StoredRecord>).get(scope, no));
  const title = record && type?.page?.title?.(record, scope);
  return typeof title === 'string' ? title : undefined;
};

const doneOf = async (
  store: Store,
  scope: Scope & { customer: string },
  no: string,
): Promise<Done | undefined> => {
  if (no.startsWith('T-')) {
    const { record } = (await store.tickets.get(scope, no)) ?? {};
    if (!record) return undefined;
    const { title, openedAt, milestones, work = [] } = record;
    const times = work.length > 0 ? work : [{ from: openedAt, to: milestones.resolvedAt ?? openedAt }];
    return {
      title,
      from: Math.min(...times.map(({ from }) => from)),
      to: Math.max(...times.map(({ to }) => to)),
    };
  }
  const at = await store.entitlements.countsAt(scope, no);
  return at === undefined ? undefined : { title: await titleOf(store, scope, no), from: at, to: at };
};

/** The work behind each overage of a statement, as far as its reader may see it. */
export const worksOf = async (
  store: Store,
  reader: Scope,
  { customer, timeZone, lines }: Statement,
): Promise<Record<string, Work>> => {
  const numbers = lines.flatMap(({ kind, adjusts, about }) =>
    (adjusts?.kind ?? kind) === 'overage' ? about : [],
  );
  const works = await Promise.all(
    [...new Set(numbers)].map(async (no): Promise<[string, Work][]> => {
      const done = await doneOf(store, { ...reader, customer }, no);
      return done ? [[no, { title: done.title, ...daySpanOf(timeZone, done) }]] : [];
    }),
  );
  return Object.fromEntries(works.flat());
};
