/** Procedure x role x tenant of this service, generated from its routes and its router. */

import { aReconciliation } from '@perennial/domain/delivery/migration/report/testing/a-reconciliation';
import { aReport } from '@perennial/domain/delivery/migration/report/testing/a-run';
import { type Action, may } from '@perennial/domain/platform/access/policy';
import { procedures as actions } from '@perennial/domain/platform/access/rules';
import { isCustomerRole, type Role, roles, type Scope } from '@perennial/domain/scope/rules';
import { reportFormats } from '@perennial/feature-kit/report/report-file';
import { declaredIn } from '@perennial/service-kit/may-declare';
import { expect, test } from 'vitest';
import { dataFormats } from './exports/quarterly-data.ts';
import { appRouter } from './router/app-router.ts';
import { routesFor } from './testing/app.ts';
import { aContract } from './testing/contracts.ts';
import { aQuarter } from './testing/quarters.ts';
import { scopeOf } from './testing/scopes.ts';
import { aTicket } from './testing/tickets.ts';

const range = { from: '2026-01-01T00:00:00+08:00', to: '2026-02-01T00:00:00+08:00' };
/** Where an empty input will not do. */
const inputs: Record<string, object> = {
  'sla.attainment': range,
  'sla.evidence': { ...range, level: 'P1', clock: 'response' },
  'reports.quarterly': { contract: 'acme-2026', period: '2026-Q1' },
  'reports.statement': { contract: 'acme-2026' },
  'reports.annual': { no: 'acme-2026.2026' },
  'reports.revalidation': { no: 'RV-1001' },
  'reports.earlier': { contract: 'acme-2026', period: '2026-Q2' },
  'reports.evidence': { contract: 'acme-2026', period: '2026-Q1', figure: 'backlog' },
  'reports.oversight': { contract: 'acme-2026', period: '2026-Q1' },
  'sla.kept': { period: '2026-Q1' },
  'sla.report': { contract: 'acme-2026', period: '2026-Q1' },
};
/** What names a record; the rest answers foreigners with what is theirs, which is nothing. */
const ofQuarter = '?contract=acme-2026&period=2026-Q1';
const files = [
  ...reportFormats.flatMap((format) => [
    [`/exports/health-check.${format}`, '?no=HC-1001'] as const,
    [`/exports/annual-review.${format}`, '?no=acme-2026.2026'] as const,
    [`/exports/upgrade.${format}`, '?no=U-1001'] as const,
    [`/exports/drill.${format}`, '?no=DR-1001'] as const,
    [`/exports/migration.${format}`, '?run=M-1001'] as const,
    [`/exports/quarterly.${format}`, ofQuarter] as const,
  ]),
  ...reportFormats.map((format) => [`/exports/assessment.${format}`, '?no=AS-1001'] as const),
  ...[...reportFormats, 'xlsx'].map((format) => [`/exports/dashboard.${format}`, '?no=BR-1001'] as const),
  ...[...reportFormats, 'xlsx'].map((format) => [`/exports/statement.${format}`, ofQuarter] as const),
  ...[...reportFormats, 'xlsx'].map(
    (format) => [`/exports/reconciliation.${format}`, '?run=M-1001'] as const,
  ),
  ...[...reportFormats, 'xlsx'].map((format) => [`/exports/revalidation.${format}`, '?no=RV-1001'] as const),
  ['/exports/migration.xlsx', '?run=M-1001'] as const,
  ...dataFormats.map((format) => [`/exports/quarterly.${format}`, ofQuarter] as const),
  ...['pdf', 'html'].map((format) => [`/exports/document.${format}`, '?no=DOC-1001'] as const),
  ...reportFormats.map((format) => [`/exports/certificate.${format}`, '?record=TS-1001.ada'] as const),
];
const naming = new Set([
  'reports.quarterly',
  'reports.annual',
  'reports.revalidation',
  'reports.statement',
  'reports.earlier',
  'reports.evidence',
  'reports.oversight',
  'sla.report',
  '/exports/sla.xlsx',
  ...files.map(([path]) => path),
]);
const queries: Record<string, string> = {
  '/exports/sla.xlsx': '?contract=acme-2026&period=2026-Q1',
  ...Object.fromEntries(files),
};

type Call = { name: string; url: string; action: Action | undefined };

/** A procedure says it in its meta. */
const permissionOf = (procedure: object): Action | undefined => {
  const def = '_def' in procedure ? procedure._def : undefined;
  const meta = typeof def === 'object' && def && 'meta' in def ? def.meta : undefined;
  const permission = typeof meta === 'object' && meta && 'permission' in meta ? meta.permission : undefined;
  return actions.find((name) => name === permission);
};

const procedures: Call[] = Object.entries(appRouter._def.procedures).map(([name, procedure]) => ({
  name,
  url: `/trpc/${name}?input=${encodeURIComponent(JSON.stringify(inputs[name] ?? {}))}`,
  action: permissionOf(procedure),
}));

const routes: Call[] = declaredIn(routesFor(scopeOf('agent')).routes).map(({ path, permission }) => ({
  name: path,
  url: `${path}${queries[path] ?? ''}`,
  action: typeof permission === 'string' ? permission : undefined,
}));

const sides = ['own', 'other customer', 'other vendor'] as const;

const scopes = roles.flatMap((role): { role: Role; side: (typeof sides)[number]; scope: Scope }[] =>
  sides
    .filter((side) => side !== 'other customer' || isCustomerRole(role))
    .map((side) => {
      const customer = isCustomerRole(role) ? (side === 'other customer' ? 'bohai' : 'acme') : undefined;
      return { role, side, scope: scopeOf(role, customer, side === 'other vendor' ? 'south' : undefined) };
    }),
);

test('every procedure and route of the service declares who may call it', () => {
  expect([...procedures, ...routes].filter(({ action }) => action === undefined)).toEqual([]);
  expect(procedures.length).toBeGreaterThan(5);
  expect(routes.map(({ name }) => name).sort()).toEqual(
    [
      '/v1/live',
      '/exports/receivables.xlsx',
      '/exports/sla.xlsx',
      ...files.map(([path]) => path),
      ...['xlsx', 'csv', 'json'].map((format) => `/exports/training.${format}`),
    ].sort(),
  );
});

/** A subscription has answered 200 before it is judged, and says in its stream what came of it. */
const statusOf = async (response: Response): Promise<number> => {
  const [, told] = /^event: serialized-error\ndata: (.*)$/m.exec(await response.text()) ?? [];
  return told === undefined ? response.status : JSON.parse(told).data.httpStatus;
};

test.each([...procedures, ...routes])('$name answers as the policy says', async ({ name, url, action }) => {
  if (action === undefined) throw new Error(`${name} declares nothing`);
  for (const { role, side, scope } of scopes) {
    const { app, put, putContract, putQuarter, putReport, stop } = routesFor(scope);
    put(aTicket());
    putReport({ ...aReport(), reconciliation: aReconciliation() });
    putQuarter(aQuarter());
    putContract(aContract());
    const response = await app.request(url);
    stop.abort();
    const status = await statusOf(response);
    // The dashboard names no readers.
    const isUnnamed = role === 'customer' && name.startsWith('/exports/dashboard.');
    const foreign = (side !== 'own' && naming.has(name)) || isUnnamed;
    expect([role, side, status]).toEqual([role, side, !may(scope, action) ? 403 : foreign ? 404 : 200]);
  }
});

test('a user from whom the fee is hidden gets no report that contains it', async () => {
  const { app, putContract, stop } = routesFor({ ...scopeOf('customer', 'acme'), isFeeHidden: true });
  putContract(aContract());
  const priced = [...procedures, ...routes].filter(({ name }) =>
    /quarterly|annual|statement|reports\.(earlier|evidence)/.test(name),
  );
  expect(priced.length).toBeGreaterThan(15);
  for (const { name, url } of priced) expect([name, (await app.request(url)).status]).toEqual([name, 403]);
  const sla = await app.request(procedures.find(({ name }) => name === 'sla.report')?.url ?? '');
  expect((await sla.json()).result.data).toMatchObject({ credits: [], creditsWithheld: true });
  stop.abort();
});
