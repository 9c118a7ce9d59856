import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { may } from '@perennial/domain/platform/access/policy';
import type { StoredRecord } from '@perennial/domain/platform/record/define';
import { type Entry, entryOf } from '@perennial/feature-kit/record/entry';
import { localTitle } from '@perennial/messages/format/name';
import { inLocale, type Locale } from '@perennial/messages/translate';
import type { LookupQuery } from '@perennial/store/core/lookup';
import type { RecordRepository } from '@perennial/store/platform/record/repository';
import type { Reading } from '../../../hooks.ts';
import { allRecordTypes } from '../../../record-types.ts';
import { hooks } from '../../../registry/hooks.ts';
import { lookupMessages } from '../messages.ts';
import { type PlatformKind, platformEntry } from './platform-entry.ts';
import { numberedKinds } from './reads.ts';

/** The newest matches of each type that has numbers. */
export const findRecords = async (
  { store, scope, locale }: Reading,
  query: LookupQuery,
): Promise<Entry[]> => {
  // Only `spanOf` can limit a type to an auditor's period here.
  const types = allRecordTypes.filter(([, type]) => type.page && (!scope.period || type.spanOf));
  const found = await Promise.all([
    ...types.map(async ([collection, type]) => {
      const records = await (store[collection] as RecordRepository<StoredRecord>).lookUp(scope, query);
      return records.flatMap((record) => entryOf(type, record, scope, locale) ?? []);
    }),
    ...numberedKinds
      // Some approvals reveal the fee, and are hidden with it.
      .filter((kind) => kind !== 'approval' || (query.text?.includes('.') && !scope.isFeeHidden))
      .map(async (kind) =>
        (await store.lookupReads.numbered(scope, kind, query)).map((one) => platformEntry(kind, one, locale)),
      ),
  ]);
  return found.flat();
};

const findNamed = async ({ store, scope, locale }: Reading, query: LookupQuery): Promise<Entry[]> => {
  const named = async (kind: PlatformKind, register: 'customers' | 'sites' | 'people') =>
    (await store.lookupReads.named(scope, register, query)).map((one) => platformEntry(kind, one, locale));
  const [customers, sites, people, contacts] = await Promise.all([
    named('customer', 'customers'),
    named('site', 'sites'),
    named('person', 'people'),
    store.lookupReads.contacts(scope, query),
  ]);
  const withoutAccount = (person: Entry): Entry => ({
    ...person,
    link: person.customer ? `/customers/${person.customer}` : `/inbox?view=team&owner=${person.no}`,
  });
  return [
    ...(may(scope, 'customer.read') ? [...customers, ...sites] : []),
    ...(may(scope, 'person.read') ? people : people.map(withoutAccount)),
    ...contacts
      .filter(
        ({ title, customer }) => !people.some((one) => one.title === title && one.customer === customer),
      )
      .map((one) => ({ ...platformEntry('contact', { ...one, no: one.customer }, locale), no: one.no })),
  ];
};

const findCheckSets = async ({ store, scope, locale }: Reading, query: LookupQuery): Promise<Entry[]> =>
  (await store.lookupReads.checkSets(scope, query)).map((one) =>
    platformEntry('check-set', { ...one, title: lookupMessages(locale)('check-set') }, locale),
  );

const findContracts = async ({ store, scope, locale }: Reading, query: LookupQuery): Promise<Entry[]> => {
  const ids = await store.lookupReads.contracts(scope, query);
  const contracts = await Promise.all(ids.map((id) => store.contracts.get(scope, id)));
  return contracts.flatMap((one) =>
    one
      ? platformEntry(
          'contract',
          { no: one.id, customer: one.customer, title: contractTitle(one, locale) },
          locale,
        )
      : [],
  );
};

export const contractTitle = (contract: Pick<Contract, 'title' | 'titleZh'>, locale: Locale): string =>
  localTitle(contract, locale) ?? lookupMessages(locale)('contract');

const findReleases = async ({ store, scope, locale }: Reading): Promise<Entry[]> =>
  (may(scope, 'release.read') ? await store.releases.list(scope) : []).map(({ product, version, title }) =>
    platformEntry('release', { no: `${product}@${version}`, title: inLocale(title, locale) }, locale),
  );

const findNotice = async ({ store, scope, locale }: Reading, no: string): Promise<Entry[]> => {
  const notice =
    may(scope, 'change.read') && !scope.period && (await store.changeNotices.get(scope, no.toUpperCase()));
  return notice
    ? [platformEntry('notice', { ...notice, title: inLocale(notice.title, locale) }, locale)]
    : [];
};

/** More are read than shown, because some are hidden from the reader. */
const candidatesPerType = 50;

/** Exact numbers first, then customers, sites and people, then the newest records. */
export const lookUp = async (reading: Reading, typed: string, limit: number): Promise<Entry[]> => {
  // A Chinese input method may give a number in full-width characters. Titles keep their full-width punctuation.
  const text = /^[!-~]+$/.test(typed.normalize('NFKC')) ? typed.normalize('NFKC') : typed;
  const query = { text, limit: candidatesPerType };
  const [named, ...found] = await Promise.all([
    findNamed(reading, query),
    findContracts(reading, query),
    findRecords(reading, query).then((all) => all.sort(newestFirst)),
    findCheckSets(reading, query),
    findReleases(reading),
    findNotice(reading, text),
    ...(reading.scope.customer === undefined || !may(reading.scope, 'document.read')
      ? []
      : hooks.flatMap((one) => one.sharedEntries?.(reading, text) ?? [])),
  ]);
  const wanted = text.toLowerCase();
  const isExact = ({ no, title }: Entry): number =>
    Number([no, title].some((one) => one.toLowerCase() === wanted));
  // A match in a title that the reader is not shown would reveal that title.
  const records = found
    .flat()
    .filter(({ no, title }) => [no, title].some((one) => one.toLowerCase().includes(wanted)));
  return [...named, ...records].sort((a, b) => isExact(b) - isExact(a)).slice(0, limit);
};

export const newestFirst = (a: Entry, b: Entry): number => (b.openedAt ?? 0) - (a.openedAt ?? 0);
