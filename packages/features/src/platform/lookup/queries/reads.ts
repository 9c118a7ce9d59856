/** Finds the platform's records by number or title. Tickets and articles have the search index. */

import { may } from '@perennial/domain/platform/access/policy';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '@perennial/store/core/context';
import { containing, type LookupQuery } from '@perennial/store/core/lookup';
import { asIs, atOwnSites, inPeriod, reach } from '@perennial/store/core/reach';
import { notOfMisfiled } from '@perennial/store/desk/ticket/readers';
import { contactFilter } from './contact-filter.ts';
import type { Head } from './platform-entry.ts';

export const numberedKinds = ['migration', 'upgrade', 'change', 'approval'] as const;

const head = {
  'record.no': 1,
  'record.title': 1,
  'record.customer': 1,
  'record.site': 1,
  'record.openedAt': 1,
};

export const lookupReads = ({ rows }: StoreContext) => {
  const collections = {
    migration: rows.migrations,
    upgrade: rows.upgrades,
    change: rows.changeRecords,
    approval: rows.approvals,
  };
  return {
    async numbered(
      scope: Scope,
      kind: (typeof numberedKinds)[number],
      { text, customer, site, limit }: LookupQuery,
    ): Promise<Head[]> {
      const own = reach(scope, `${kind}.read`);
      if (!own) return [];
      const filter = {
        // Every record has several approvals of the same title.
        ...containing(text, 'record', kind === 'approval' ? ['no'] : ['no', 'title']),
        ...inPeriod(scope, 'record.openedAt', asIs),
        ...(kind === 'approval' && (await notOfMisfiled(rows, scope))),
        ...(kind === 'change' && atOwnSites(scope, 'record.sites')),
        ...(customer && { customer }),
        ...(site && { [kind === 'change' ? 'record.sites' : 'site']: site }),
      };
      // An upgrade of several customers names them only in its sites.
      const ofSites = kind === 'upgrade' &&
        customer && {
          'record.no': {
            $in: await rows.siteUpgrades.distinct('upgrade', {
              tenant: own.tenant,
              customer,
              ...(site && { site }),
            }),
          },
        };
      const found = await collections[kind]
        .aggregate<{ record: Head }>([
          { $match: { ...(ofSites || filter), ...own } },
          { $sort: { position: -1 } },
          { $limit: limit },
          { $project: head },
        ])
        .toArray();
      return found.map(({ record }) => record);
    },

    async named(
      scope: Scope,
      register: 'customers' | 'sites' | 'people',
      { text, limit }: LookupQuery,
    ): Promise<Head[]> {
      if (!may(scope, 'register.read')) return [];
      const matches = [containing(text, 'row', ['id', 'name'])];
      if (register === 'people' && text && may(scope, 'customer.read')) matches.push(contactFilter(text));
      return rows.registers
        .find({ tenant: scope.tenant, register, $or: matches })
        .limit(limit)
        .project<Head>({ no: '$id', title: '$row.name', customer: '$row.customer' })
        .toArray();
    },

    /** Contacts of customers and sites have no id, so `no` is their position in the row. */
    async contacts(scope: Scope, { text, limit }: LookupQuery): Promise<(Head & { customer: string })[]> {
      if (!text || !may(scope, 'register.read') || !may(scope, 'customer.read')) return [];
      const filter = contactFilter(text);
      return rows.registers
        .aggregate<Head & { customer: string }>([
          { $match: { tenant: scope.tenant, register: { $in: ['customers', 'sites'] }, ...filter } },
          { $unwind: { path: '$row.contacts', includeArrayIndex: 'index' } },
          { $match: filter },
          { $limit: limit },
          {
            $project: {
              no: { $concat: ['$register', '/', '$id', '/', { $toString: '$index' }] },
              title: '$row.contacts.name',
              customer: { $ifNull: ['$row.customer', '$id'] },
            },
          },
        ])
        .toArray();
    },

    async checkSets(scope: Scope, { text, limit }: LookupQuery): Promise<Omit<Head, 'title'>[]> {
      if (!may(scope, 'check-set.read') || scope.period) return [];
      const { tenant, customer } = scope;
      return rows.checkSets
        .find({
          tenant,
          ...(customer !== undefined && { 'set.customer': customer }),
          ...containing(text, 'set', ['no']),
        })
        .limit(limit)
        .project<Omit<Head, 'title'>>({ no: '$set.no', customer: '$set.customer', site: '$set.site' })
        .toArray();
    },

    countCustomers: (tenant: string): Promise<number> =>
      rows.registers.countDocuments({ tenant, register: 'customers' }),

    countContractVersions: (tenant: string): Promise<number> => rows.contracts.countDocuments({ tenant }),

    /** Returns ids, because only the repository knows which contracts an auditor may read. */
    async contracts(scope: Scope, { text, limit }: LookupQuery): Promise<string[]> {
      const own = reach(scope, 'contract.read');
      if (!own) return [];
      const filter = { ...own, latest: true, ...containing(text, 'contract', ['id', 'title', 'titleZh']) };
      const found = await rows.contracts.find(filter, { limit, projection: { id: 1 } }).toArray();
      return found.map(({ id }) => id);
    },
  };
};

export type LookupReads = ReturnType<typeof lookupReads>;
