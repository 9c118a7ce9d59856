import type { Procedure } from '@perennial/domain/platform/access/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Print } from '@perennial/feature-kit/report/report-file';
import type { Handler } from 'hono';
import type { Store } from './store.ts';

export type ReportDeps = { store: Store; print: Print; now: () => number };

type Send = Handler<{ Variables: { scope: Scope } }>;

/** A file that reporting serves. */
export type Report = { path: string; permission: Procedure; handler: (deps: ReportDeps) => Send };

/** Declares `/exports/{name}.{format}` for each format. */
export const defineReport = <const Format extends string>(
  name: string,
  formats: readonly Format[],
  handler: (format: Format, deps: ReportDeps) => Send,
  permission: Procedure = 'report.export',
): Report[] =>
  formats.map((format) => ({
    path: `/exports/${name}.${format}`,
    permission,
    handler: (deps) => handler(format, deps),
  }));
