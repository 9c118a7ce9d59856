/** The open records that a person owns. */
import { idOf, ownersOf, type RecordType, type StoredRecord } from '@perennial/domain/platform/record/define';
import type { RecordCollection } from '@perennial/domain/platform/record/layout';
import { msg } from '@perennial/messages/message';
import { changesOf } from '@perennial/store/customers/register/changes-of';
import { everyItem } from '@perennial/store/every-item';
import type { RecordRepository } from '@perennial/store/platform/record/repository';
import { allRecordTypes } from '../../../record-types.ts';
import type { Duty, Holder } from './duty.ts';

const owned = (name: string, id: string, person: string): Duty => ({
  code: 'record.owner',
  subject: `${name}/${id}`,
  ...msg('handover.owns', { person, subject: `${name}/${id}` }),
});

const ofType = async (
  { store, scope, person }: Holder,
  collection: RecordCollection,
  type: RecordType,
): Promise<Duty[]> => {
  const { ownership, name } = type;
  if (!ownership) return [];
  const records = store[collection] as RecordRepository<StoredRecord>;
  const isOwned = (record: StoredRecord): boolean =>
    type.isOpen(record) && ownersOf(type, record).includes(person);
  return (await records.list(scope)).items.filter(isOwned).map((found) => {
    const id = idOf(type, found);
    const duty = owned(name, id, person);
    const { reassigned } = ownership;
    if (!reassigned) return duty;
    return {
      ...duty,
      reassign: ({ scope: by, to, reason }) =>
        records.update(by, id, (old) => {
          if (!isOwned(old)) return undefined;
          const record = reassigned(old, to, person);
          return { record, action: 'handed-over', reason, changes: changesOf(old, record) };
        }),
    };
  });
};

const ofArticles = async ({ store, scope, person }: Holder): Promise<Duty[]> =>
  (await everyItem((page) => store.articles.list(scope, page)))
    .filter(({ owner }) => owner === person)
    .map(({ no }) => ({
      ...owned('article', no, person),
      reassign: ({ scope: by, to, reason }) =>
        store.articles.update(by, no, (old) => ({
          article: { ...old, owner: to },
          action: 'handed-over',
          reason,
        })),
    }));

export const recordDuties = async (holder: Holder): Promise<Duty[]> =>
  (
    await Promise.all([
      ...allRecordTypes.map(([collection, type]) => ofType(holder, collection, type)),
      ofArticles(holder),
    ])
  ).flat();
