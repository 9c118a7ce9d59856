import type { ClockFigure } from '@perennial/domain/contracts/attainment/rules';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { reportText } from '@perennial/domain/delivery/migration/report/hash';
import type { MigrationReport } from '@perennial/domain/delivery/migration/report/rules';
import { requiringPlan } from '@perennial/domain/delivery/migration/report/testing/a-run';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { textHash } from '@perennial/domain/platform/hash/text';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import type { CreditRecord } from '@perennial/store/contracts/credit/port';
import type { EntitlementUse } from '@perennial/store/contracts/entitlement/port';
import type { StoredQuarterlyReport } from '@perennial/store/contracts/quarterly-report/port';
import type { StoredReport } from '@perennial/store/delivery/migration-report/port';
import type { Export } from '@perennial/store/platform/export/port';
import { aHealthCheck } from './a-health-check.ts';
import { anAnnualReport } from './annual-review.ts';
import { biRecords } from './bi.ts';
import { aDrill } from './drill.ts';
import { registersOf } from './registers.ts';
import { aStatement } from './statement.ts';
import { upgradeRecords } from './upgrade.ts';

type Row = { record: TicketRecord; position: number };

/**
 * The part of the store that reporting reads, in memory, bounded by scope as the real one is. `fail` is thrown by every
 * read while it is set; `scopes` keeps what each read was bounded by, `exported` what left as a file.
 */
export const memoryStore = () => {
  const rows: Row[] = [];
  const contracts: { tenant: string; contract: Contract }[] = [];
  const credits: { tenant: string; record: CreditRecord }[] = [];
  const uses = new Map<string, EntitlementUse[]>();
  const scopes: Scope[] = [];
  const exported: (Export & { by: string })[] = [];
  const state: { fail: Error | undefined } = { fail: undefined };
  const within = (scope: Scope): Row[] => {
    scopes.push(scope);
    if (state.fail) throw state.fail;
    return rows.filter(
      ({ record }) =>
        record.tenant === scope.tenant &&
        (scope.customer === undefined || record.customer === scope.customer),
    );
  };
  const contractOf = (scope: Scope, id: string): Contract | undefined => {
    within(scope);
    return contracts.find(
      ({ tenant, contract }) =>
        tenant === scope.tenant &&
        contract.id === id &&
        (scope.customer === undefined || contract.customer === scope.customer),
    )?.contract;
  };
  const reports: { tenant: string; stored: StoredReport }[] = [];
  const quarters: StoredQuarterlyReport[] = [];
  const notes = new Map<string, string>();
  const store: Store = {
    tickets: {
      exchanges: async () => new Map(),
      get: async (scope, no) => {
        const row = within(scope).find(({ record }) => record.no === no);
        return row && { record: row.record, archived: false };
      },
      list: async (scope, filter) => {
        const hits = within(scope)
          .map(({ record }) => record)
          .filter((r) => filter.state?.includes(r.state) ?? true)
          .filter((r) => filter.level?.includes(r.level) ?? true)
          .filter((r) => filter.customer === undefined || r.customer === filter.customer)
          .filter((r) => filter.cursor === undefined || r.number > Number(filter.cursor))
          .sort((a, b) => a.number - b.number);
        const items = hits.slice(0, filter.limit);
        const last = items.at(-1);
        return { items, ...(last && hits.length > items.length ? { nextCursor: String(last.number) } : {}) };
      },
      changedSince: async (scope, since, limit) =>
        within(scope)
          .filter((row) => row.position > since)
          .sort((a, b) => a.position - b.position)
          .slice(0, limit),
    },
    contracts: {
      get: async (scope, id) => contractOf(scope, id),
      list: async (scope) => contracts.flatMap(({ contract }) => contractOf(scope, contract.id) ?? []),
      versionAt: async (scope, id) => contractOf(scope, id),
    },
    credits: {
      list: async (scope, { contract, limit, cursor }) => {
        within(scope);
        const hits = credits
          .filter(({ tenant }) => tenant === scope.tenant)
          .map(({ record }) => record)
          .filter((record) => scope.customer === undefined || record.customer === scope.customer)
          .filter((record) => record.contract === contract);
        const first = Number(cursor ?? 0);
        const next = first + limit;
        return {
          items: hits.slice(first, next),
          ...(hits.length > next ? { nextCursor: String(next) } : {}),
        };
      },
    },
    openings: { unmeasured: async () => undefined, gaps: async () => new Map() },
    entitlements: {
      use: async (scope, { id }) => {
        within(scope);
        return uses.get(id) ?? [];
      },
    },
    drills: {
      get: async ({ tenant, customer = 'acme' }, no) =>
        tenant === aDrill.tenant && customer === aDrill.customer && no === aDrill.no ? aDrill : undefined,
    },
    identity: {
      vendors: {
        get: async () => ({ name: '北辰软件' }),
        settings: async () => ({ hotline: '400-820-1234' }),
        logo: async () => ({ type: 'image/png', bytes: new Uint8Array([1, 2, 3]) }),
      },
    },
    ...upgradeRecords,
    approvals: { get: async () => undefined, list: async () => ({ items: [] }) },
    migrations: { get: async () => undefined, plan: async () => ({ plan: requiringPlan() }) },
    migrationReports: {
      measured: async () => [],
      read: async (scope, no) => {
        within(scope);
        return reports.find(
          (one) =>
            one.tenant === scope.tenant &&
            one.stored.report.no === no &&
            (scope.customer === undefined || one.stored.report.customer === scope.customer),
        )?.stored;
      },
    },
    ledgers: { contracts: async () => [], allEntries: async () => new Map() },
    payments: { list: async () => ({ items: [] }) },
    accountItems: { list: async () => ({ items: [] }) },
    accounts: {
      read: async (scope, { contract }) =>
        contractOf(scope, contract) && aStatement(contractOf(scope, contract)),
    },
    annualReviews: { get: async () => undefined },
    annualReports: {
      compose: async (scope, id) =>
        contractOf(scope, id.slice(0, -5)) && id === anAnnualReport.year.id ? anAnnualReport : undefined,
    },
    ...biRecords,
    healthChecks: {
      get: async ({ tenant, customer = 'acme' }, no) =>
        tenant === 'demo-vendor' && customer === 'acme' && no === aHealthCheck.no ? aHealthCheck : undefined,
    },
    reportStanding: async () => undefined,
    quarterlyReports: {
      titles: async () => ({}),
      read: async (scope, { contract, period }) =>
        contractOf(scope, contract) && quarters.find(({ report }) => report.period.name === period),
    },
    oversight: { reviews: async () => [] },
    exports: {
      note: async (scope, one) => {
        within(scope);
        exported.push({ ...one, by: scope.actor.id });
      },
    },
    products: { list: async () => ({ items: [{ id: 'erp', file: { name: 'ERP' } }] }) },
    registers: registersOf(within),
    seals: { checkpoint: async (tenant) => notes.get(tenant) },
    calendars: { lookup: async () => () => undefined },
    reports: {
      promiseCounts: async (scope, range) =>
        (await store.reports.clockFigures(scope, range)).map((figure) => ({ ...figure, count: 1 })),
      stories: async (scope, { contract, period }) =>
        within(scope)
          .map(({ record }) => record)
          .filter((r) => r.contract.id === contract.id && r.openedAt < period.to)
          .map((r) => ({
            ...r,
            clocks: r.clocks.filter(({ kind }) => scope.customer === undefined || kind === 'sla'),
          })),
      dueCounts: async (scope, { bounds, now }) =>
        within(scope).flatMap(({ record: { customer, module, clocks } }) =>
          clocks.flatMap(({ kind, level, state, dueAt }) => {
            const span = bounds.findLastIndex((bound) => bound <= (dueAt ?? now));
            const isDecided = kind === 'sla' && (state === 'met' || state === 'breached');
            return isDecided && span >= 0 && span < bounds.length - 1
              ? [{ customer, module, level, isMet: state === 'met', span, count: 1 }]
              : [];
          }),
        ),
      clockFigures: async (scope, range) =>
        within(scope)
          .filter(({ record: r }) => r.openedAt >= range.from && r.openedAt < range.to)
          .filter(({ record: r }) => range.level === undefined || r.level === range.level)
          .filter(({ record: r }) => range.customer === undefined || r.customer === range.customer)
          .flatMap(({ record: r }) =>
            r.clocks.map(
              (clock): ClockFigure => ({
                ticket: r.no,
                customer: r.customer,
                module: r.module,
                level: r.level,
                kind: clock.kind,
                clock: clock.name,
                state: clock.state,
                dueAt: clock.dueAt,
                openedAt: r.openedAt,
              }),
            ),
          )
          .filter((f) => range.kind === undefined || f.kind === range.kind)
          .filter((f) => scope.customer === undefined || f.kind === 'sla'),
    },
  };
  return {
    store,
    scopes,
    exported,
    state,
    /** The newest signed checkpoint of a vendor's audit log. */
    putCheckpoint: (note: string, tenant = 'demo-vendor') => void notes.set(tenant, note),
    putContract: (contract: Contract, tenant = 'demo-vendor') => void contracts.push({ tenant, contract }),
    putCredit: (record: CreditRecord, tenant = 'demo-vendor') => void credits.push({ tenant, record }),
    putQuarter: (stored: StoredQuarterlyReport) => void quarters.push(stored),
    putReport: (report: MigrationReport, sealedAt?: number, tenant = 'demo-vendor') => {
      const text = reportText(report);
      const sealed = sealedAt === undefined ? {} : { sealedAt };
      reports.push({ tenant, stored: { hash: textHash(text), text, report, ...sealed } });
    },
    /** What a contract's services have come to. */
    putUse: (contract: string, use: EntitlementUse[]) => void uses.set(contract, use),
    /** Inserts or replaces a record; without a position it becomes the last change. */
    put: (record: TicketRecord, position = Math.max(0, ...rows.map((row) => row.position)) + 1) => {
      const at = rows.findIndex((row) => row.record.no === record.no && row.record.tenant === record.tenant);
      if (at >= 0) rows.splice(at, 1);
      rows.push({ record, position });
    },
  };
};
