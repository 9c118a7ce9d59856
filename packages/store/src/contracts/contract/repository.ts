import type { Contract, ContractDraft } from '@perennial/domain/contracts/contract/schema';
import { contractsAtSites } from '@perennial/domain/contracts/contract/sites';
import { type ServiceKey, serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { overlapsPeriod } from '@perennial/domain/platform/access/period';
import { readsAnySite } from '@perennial/domain/platform/access/site-contact';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt, includes } from '@perennial/domain/time/dates';
import type { StoreContext } from '../../core/context.ts';
import { cachedById } from '../../core/lru-cache.ts';
import { reach } from '../../core/reach.ts';
import type { Rows } from '../../core/rows.ts';
import { cached } from '../../platform/reference/cache.ts';
import { effectiveAt, endOf, newestAt, startOf, withTermOf } from './effective.ts';
import type { ContractHow, ContractVersion } from './port.ts';
import { type SiteCover, siteCoverOf } from './site-cover.ts';
import { contractKey, newestContract, sameContract, writeContract } from './write.ts';

type ContractRow = Rows['contracts'];
type Head = Pick<ContractRow, '_id' | 'id' | 'version' | 'effectiveFrom' | 'createdAt'>;

/** Of two contracts for one customer the one that took effect last holds; of two since the same day the one made last. */
const lastFirst = (a: Head, b: Head): number =>
  b.effectiveFrom - a.effectiveFrom || b.createdAt - a.createdAt || (a._id < b._id ? 1 : -1);

const isOwn = (scope: Scope, row: { customer: string }): boolean =>
  scope.customer === undefined || row.customer === scope.customer;

/** For an auditor, a contract whose days and period have one in common. */
const isReadable = (scope: Scope, contract: Contract): boolean =>
  isOwn(scope, contract) &&
  (!contract.sites || readsAnySite(scope, contract.sites)) &&
  overlapsPeriod(scope, startOf(contract), endOf(contract));

const visible = (scope: Scope, row: ContractRow | null | undefined): ContractRow | undefined =>
  row && isReadable(scope, row.contract) ? row : undefined;

export const contractRepository = ({ rows, transact, now }: StoreContext) => {
  /** Default: the newest version. */
  const find = (tenant: string, id: string, version: number | undefined): Promise<ContractRow | null> =>
    version === undefined
      ? rows.contracts.findOne({ tenant, id }, { sort: { version: -1, _id: -1 } })
      : rows.contracts.findOne({ _id: contractKey(tenant, id, version) });
  const read = async (scope: Scope, id: string, version: number | undefined) =>
    visible(scope, await find(scope.tenant, id, version));
  /** Versions without their text, which is long: a ticket is opened for every few of these questions. */
  const headsOf = (of: { tenant: string } & ({ customer: string } | { id: string })): Promise<Head[]> =>
    cached(rows, of.tenant, `contracts/${JSON.stringify(of)}`, () =>
      rows.contracts
        .find(of)
        .project<Head>({ id: 1, version: 1, effectiveFrom: 1, createdAt: 1 })
        .sort({ id: 1, version: 1, _id: 1 })
        .toArray(),
    );
  const kept = cachedById<Contract>(200, async (ids) =>
    (await rows.contracts.find({ _id: { $in: ids } }).toArray()).map((r) => [r._id, r.contract]),
  );
  const contractAt = async (versions: Head[], at: number): Promise<Contract | undefined> => {
    const [effective, latest] = [effectiveAt(versions, at), newestAt(versions, at)];
    if (!effective || !latest) return undefined;
    const contracts = await kept([...new Set([effective._id, latest._id])]);
    const contract = contracts.get(effective._id);
    return contract && withTermOf(contracts.get(latest._id), contract);
  };
  /** All of a customer's overlapping contracts, or those of some sites, starting with the one that `inForce` returns. */
  const allInForce = async (
    scope: Scope,
    customer: string,
    at: number,
    sites?: readonly string[],
  ): Promise<Contract[]> => {
    if (!isOwn(scope, { customer })) return [];
    const heads = await headsOf({ tenant: scope.tenant, customer });
    const byContract = Map.groupBy(heads, ({ id }) => id);
    const effective = [...byContract.values()]
      .flatMap((versions) => effectiveAt(versions, at) ?? [])
      .sort(lastFirst);
    const contracts = await Promise.all(effective.map(({ id }) => contractAt(byContract.get(id) ?? [], at)));
    const running = contracts
      .filter((contract) => contract !== undefined)
      .filter((contract) => includes(contract, dateAt(contract.timeZone, at)));
    return contractsAtSites(running, sites);
  };
  return {
    /**
     * A new version when anything differs from the last one, in force from the contract's first day unless told otherwise.
     * @throws DomainError `request.invalid` at `/reason` where it is not the first one and no reason is given.
     */
    put: (
      scope: Scope,
      given: Omit<Contract, 'version'>,
      { draft = given, effectiveFrom = startOf(given), reason }: ContractHow,
    ): Promise<Contract> =>
      transact(async (session) => {
        const old = await newestContract(rows, session, scope.tenant, given.id);
        if (old && sameContract(old, { contract: given, draft })) return old.contract;
        const contract: Contract = { ...given, version: (old?.version ?? 0) + 1 };
        const next = { contract, draft, effectiveFrom, reason };
        return (await writeContract(rows, session, scope, next, old, now())).contract;
      }),
    /** Without a version the newest, in force or not yet. */
    async get(scope: Scope, id: string, version?: number): Promise<Contract | undefined> {
      const contract = await cached(
        rows,
        scope.tenant,
        `contracts/${id}/${version}`,
        async () => (await find(scope.tenant, id, version))?.contract,
      );
      return contract && isReadable(scope, contract) ? contract : undefined;
    },
    /** The newest version of each. */
    async list(scope: Scope): Promise<Contract[]> {
      const own = reach(scope, 'contract.read');
      if (!own) return [];
      // Without the hint, the planner may scan all contracts in `_id` order to avoid a sort.
      const found = await rows.contracts
        .find({ ...own, latest: true }, { hint: { tenant: 1, customer: 1 } })
        .sort({ _id: 1 })
        .toArray();
      return found.map((r) => r.contract).filter((contract) => isReadable(scope, contract));
    },
    /** Ascending; empty where there is no such contract. */
    async versions(scope: Scope, id: string): Promise<ContractVersion[]> {
      if (scope.period && !(await read(scope, id, undefined))) return [];
      const found = await rows.contracts
        .find({ tenant: scope.tenant, id })
        .project<Omit<ContractRow, 'contract' | 'draft'>>({ contract: 0, draft: 0 })
        .sort({ version: 1, _id: 1 })
        .toArray();
      return found
        .filter((row) => isOwn(scope, row))
        .map(({ version, effectiveFrom, createdAt, actor, reason, worse, carries, fileHash }) => ({
          id,
          version,
          effectiveFrom,
          createdAt,
          actor,
          ...(reason === undefined ? {} : { reason }),
          ...(worse && { worse }),
          ...(carries && { carries }),
          ...(fileHash && { fileHash }),
        }));
    },
    /** What was applied as this version, its calendars not pinned. */
    async draft(scope: Scope, id: string, version: number): Promise<ContractDraft | undefined> {
      return (await read(scope, id, version))?.draft;
    },
    allInForce,
    /** The version in force for a customer, or one of its sites, at an instant, on a date (of the contract's zone) the contract covers. */
    inForce: async (
      scope: Scope,
      customer: string,
      at: number,
      site?: string,
    ): Promise<Contract | undefined> =>
      (await allInForce(scope, customer, at, site === undefined ? [] : [site]))[0],
    async siteCover(
      { tenant }: Scope,
      { id, customer }: Pick<Contract, 'id' | 'customer'>,
    ): Promise<SiteCover> {
      const heads = await headsOf({ tenant, customer });
      const contracts = await kept(heads.map(({ _id }) => _id));
      const versions = heads.flatMap((head) => {
        const contract = contracts.get(head._id);
        return contract ? { ...head, contract } : [];
      });
      return siteCoverOf(versions.some(({ contract }) => contract.sites) ? versions : [], id);
    },
    /** The services that the newest version of any contract includes. */
    async includedServices(tenant: string): Promise<ServiceKey[]> {
      const found = await rows.contracts
        .aggregate<{ _id: Contract['services'] | null }>([
          { $match: { tenant } },
          {
            $group: {
              _id: '$id',
              services: { $top: { sortBy: { version: -1 }, output: '$contract.services' } },
            },
          },
          { $group: { _id: '$services' } },
        ])
        .toArray();
      return serviceKeys.filter((key) => found.some(({ _id: services }) => services?.[key].included));
    },
    /** Of all tenants: the contracts of which some version has a clause with a reminder. */
    withReminders: (): Promise<{ tenant: string; id: string }[]> =>
      rows.contracts
        .aggregate<{ tenant: string; id: string }>([
          { $match: { 'contract.otherClauses.reminder': { $exists: true } } },
          { $group: { _id: { tenant: '$tenant', id: '$id' } } },
          { $replaceWith: '$_id' },
        ])
        .toArray(),
    /** The version of one contract that has taken effect last at an instant, whatever its dates. */
    async versionAt(scope: Scope, id: string, at: number): Promise<Contract | undefined> {
      const contract = await contractAt(await headsOf({ tenant: scope.tenant, id }), at);
      return contract && isReadable(scope, contract) ? contract : undefined;
    },
  };
};

export type ContractRepository = ReturnType<typeof contractRepository>;
