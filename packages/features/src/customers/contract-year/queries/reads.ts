/** The queries of contract years that the record kit and other features' repositories do not offer. */

import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Term } from '@perennial/domain/contracts/contract/years';
import type { VersionPlan } from '@perennial/domain/customers/register/schema';
import type { ChangeRecord } from '@perennial/domain/delivery/change/rules';
import type { Span } from '@perennial/domain/delivery/freeze/rules';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isScratchTenant } from '@perennial/domain/platform/vendor/scratch';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '@perennial/store/core/context';
import { reach } from '@perennial/store/core/reach';
import { tenantKey } from '@perennial/store/core/tenant-key';
import { ticketNo } from '@perennial/store/desk/ticket/number';
import { equal, placesOf } from '@perennial/store/platform/archive-index/find';
import { pageSize } from '@perennial/store/platform/archive-index/row';
import { roleHolders } from '@perennial/store/platform/identity/holders';
import type { mongo } from 'mongoose';
import type { PortfolioQuery } from '../model.ts';
import type { ContractYear } from '../rules.ts';
import { pendingReader } from './pending.ts';

export type YearHead = Omit<ContractYear, 'obligations'>;

type ClosedTicket = Pick<TicketRecord, 'no' | 'title' | 'type' | 'requestKind'> & { at: number };

const ownedBy = ({ tenant, customer = '' }: Scope) => ({ tenant, customer });

/** The `record` of each row, with only these fields. */
const recordsOf = async <R, Row extends mongo.Document>(
  collection: mongo.Collection<Row>,
  filter: mongo.Filter<Row>,
  fields: readonly string[],
): Promise<R[]> => {
  const projection = Object.fromEntries(fields.map((field) => [`record.${field}`, 1]));
  const found = await collection.find(filter).project<{ record: R }>(projection).toArray();
  return found.map(({ record }) => record);
};

/** Methods whose comment names no scope need one that is limited to a customer. */
export const yearReads = ({ rows, now }: StoreContext) => {
  const heads = async (filter: object): Promise<YearHead[]> => {
    const found = await rows.contractYears
      .find(filter)
      .project<{ 'contract-year': YearHead }>({ 'contract-year.obligations': 0 })
      .toArray();
    return found.map((row) => row['contract-year']);
  };
  const defaultOwner = async (tenant: string): Promise<string | undefined> => {
    const staff = await roleHolders(rows, tenant, now(), '');
    const [granted] = staff
      .filter(({ role }) => role === 'lead')
      .map(({ person }) => person)
      .sort();
    if (granted) return granted;
    // A vendor that works by API keys names its leads only in the register.
    const leads = {
      tenant,
      register: 'people',
      'row.roles': 'lead',
      'row.customer': { $exists: false },
      'row.deactivatedAt': { $exists: false },
    };
    return (await rows.registers.findOne(leads, { sort: { id: 1 }, projection: { id: 1 } }))?.id;
  };
  return {
    /** Who owns the obligations for which neither the contract nor a site names anybody: the first active lead. */
    defaultOwner,

    pending: pendingReader(rows),

    /** Every year that the scope may read and that matches, in no order. */
    async portfolio(
      scope: Scope,
      { state, customer, contract, owner }: Omit<PortfolioQuery, 'limit'>,
    ): Promise<YearHead[]> {
      const own = reach(scope, 'contract-year.read');
      if (!own || (customer !== undefined && (own.customer ?? customer) !== customer)) return [];
      const owners = owner && owner === (await defaultOwner(own.tenant)) ? [owner, null] : [owner];
      return heads({
        ...(state !== 'all' && { isOpen: state !== 'closed' }),
        ...(state === 'overdue' && { 'contract-year.summary.overdue': { $gt: 0 } }),
        ...(owner && {
          'contract-year.obligations': {
            $elemMatch: { owner: { $in: owners }, state: { $in: ['open', 'overdue'] } },
          },
        }),
        ...(contract && { contract }),
        ...(customer && { customer }),
        ...own,
      });
    },

    /** Of every tenant. */
    openYears: (): Promise<YearHead[]> => heads({ isOpen: true }),

    /** The newest version of every tenant's contracts. */
    async terms(): Promise<(Term & { tenant: string; version: number })[]> {
      const projection = {
        'tenant': 1,
        'id': 1,
        'version': 1,
        'contract.from': 1,
        'contract.to': 1,
        'contract.timeZone': 1,
      };
      const found = await rows.contracts.find({ latest: true }, { projection }).toArray();
      const real = found.filter(({ tenant }) => !isScratchTenant(tenant));
      return real.map(({ tenant, id, version, contract: { from, to, timeZone } }) => ({
        tenant,
        id,
        version,
        from,
        to,
        timeZone,
      }));
    },

    /** Leaves out the tickets that a run opened for itself. */
    async closedTickets(
      scope: Scope,
      { id }: Pick<Contract, 'id'>,
      { from, to }: Span,
    ): Promise<ClosedTicket[]> {
      const { tenant, customer } = ownedBy(scope);
      const filter = {
        tenant,
        customer,
        'state': 'closed',
        'record.contract.id': id,
        'record.run': { $exists: false },
        'record.milestones.closedAt': { $gte: from, $lt: to },
      };
      type Found = Omit<ClosedTicket, 'at'> & { milestones: { closedAt: number } };
      const fields = ['no', 'title', 'type', 'requestKind', 'milestones.closedAt'];
      const found: Found[] = await recordsOf(rows.tickets, filter, fields);
      // The archive has no index by customer, but its column index says which tickets to read.
      for await (const page of rows.archiveIndex.find({ tenant })) {
        const places = placesOf(page, equal('customer', customer), { from: -Infinity, to }, from);
        const _id = { $in: places.map((place) => tenantKey(tenant, ticketNo(page.page * pageSize + place))) };
        const archived: Found[] =
          places.length > 0 ? await recordsOf(rows.archive, { _id, ...filter }, fields) : [];
        found.push(...archived);
      }
      // A ticket that is archived between the two reads is found twice.
      return [...new Map(found.map((one) => [one.no, one])).values()].map(({ milestones, ...ticket }) => ({
        ...ticket,
        at: milestones.closedAt,
      }));
    },

    /** Wave 0 is the rehearsal. */
    upgradedSites: (
      scope: Scope,
    ): Promise<Pick<SiteUpgrade, 'upgrade' | 'site' | 'to' | 'steps' | 'updatedAt'>[]> =>
      recordsOf(rows.siteUpgrades, { ...ownedBy(scope), state: 'done', wave: { $gt: 0 } }, [
        'upgrade',
        'site',
        'to',
        'steps',
        'updatedAt',
      ]),

    closedMigrations: (
      scope: Scope,
    ): Promise<Pick<MigrationRecord, 'no' | 'title' | 'site' | 'finish' | 'updatedAt'>[]> =>
      recordsOf(rows.migrations, { ...ownedBy(scope), state: 'closed' }, [
        'no',
        'title',
        'site',
        'finish',
        'updatedAt',
      ]),

    closedChanges: (
      scope: Scope,
    ): Promise<
      Pick<ChangeRecord, 'no' | 'title' | 'approval' | 'sites' | 'source' | 'endedAt' | 'updatedAt'>[]
    > =>
      recordsOf(rows.changeRecords, { ...ownedBy(scope), state: 'closed' }, [
        'no',
        'title',
        'approval',
        'sites',
        'source',
        'endedAt',
        'updatedAt',
      ]),

    async sentReports(
      scope: Scope,
      contract: string,
    ): Promise<{ period: string; at: number; isSigned: boolean }[]> {
      const prefix = `${scope.tenant}/${contract}`;
      const found = await rows.quarterlyReports
        // The character after `/` is `0`.
        .find(
          { _id: { $gt: `${prefix}/`, $lt: `${prefix}0` }, ...ownedBy(scope) },
          { projection: { review: 1 } },
        )
        .toArray();
      return found.flatMap(({ _id, review }) =>
        review?.state === 'sent'
          ? { period: _id.slice(prefix.length + 1), at: review.at, isSigned: review.approval !== '' }
          : [],
      );
    },

    /** `at` is when the entry was first stored. */
    async versionPlans(scope: Scope): Promise<(VersionPlan & { at: number })[]> {
      const found = await rows.registers.find({ ...ownedBy(scope), register: 'version-plans' }).toArray();
      const stream = { $in: found.map(({ id }) => `version-plans/${id}`) };
      const events = await rows.audit.find({ tenant: scope.tenant, stream, seq: 1 }).toArray();
      const entered = new Map(events.map(({ stream, event }) => [stream, Date.parse(event.at)]));
      return found.flatMap(({ id, row }) => {
        const at = entered.get(`version-plans/${id}`);
        return at === undefined ? [] : { ...(row as VersionPlan), at };
      });
    },
  };
};

export type YearReads = ReturnType<typeof yearReads>;
