/** One question to a customer's site. Tickets, upgrades, monitors, health checks, reviews, drills and BI all ask this way. */

import type { Coded } from '@perennial/messages/plain';
import type { Collected, CollectorProbe } from '../collector/rules.ts';

export const httpMethods = ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS'] as const;

/** A header's value may be `secret:NAME`, or contain `${secret:NAME}`. */
export type HttpAuth = {
  headers?: Record<string, string> | undefined;
  basicAuth?: { user: string; password: `secret:${string}` | `env:${string}` } | undefined;
};

export type HttpRequest = HttpAuth & {
  method?: (typeof httpMethods)[number] | undefined;
  body?: string | undefined;
  followRedirects?: boolean | undefined;
  /** PEM certificates that this probe trusts, in place of the public authorities. */
  ca?: string | undefined;
};

export const methodOf = ({ method, body }: { method?: string | undefined; body?: unknown }): string =>
  method ?? (body === undefined ? 'GET' : 'POST');

/** `url` may be `site:/path`, below the site's own URL. `host` may be `site`, the host of that URL. */
export type Probe = { timeoutMs: number } & (
  | ({
      how: 'http';
      url: string;
      expectStatus: number | number[];
      expectText?: string | undefined;
    } & HttpRequest)
  | { how: 'tcp' | 'certificate'; host: string; port: number }
  /** Inputs are bound as `$1`, `$2`, … on PostgreSQL and as `?` on MySQL. */
  | { how: 'sql'; query: string; maxRows?: number | undefined }
  | { how: 'promql'; query: string }
  /** The disk of a folder on the machine of the site's agent. */
  | { how: 'disk'; path: string }
  /** A shell script. Inputs are `PERENNIAL_INPUT_1`, `PERENNIAL_INPUT_2`, …. */
  | { how: 'command'; script: string }
);

export const probeKinds = [
  'http',
  'tcp',
  'certificate',
  'sql',
  'promql',
  'disk',
  'command',
] as const satisfies Probe['how'][];

type ShownRequest = {
  url: string;
  method?: string | undefined;
  headers?: HttpAuth['headers'];
  basicAuth?: { user: string; password: string } | undefined;
  body?: unknown;
};

/** Signers must see everything that is sent. Secrets appear by name. */
const requestText = (request: ShownRequest): string => {
  const { url, headers = {}, basicAuth, body } = request;
  const method = methodOf(request);
  return [
    method === 'GET' ? url : `${method} ${url}`,
    ...Object.entries(headers).map(([name, value]) => `${name}: ${value}`),
    ...(basicAuth ? [`Authorization: Basic ${basicAuth.user}:${basicAuth.password}`] : []),
    ...(body === undefined ? [] : ['', body]),
  ].join('\n');
};

const collectorSource = (probe: Exclude<CollectorProbe, { kind: 'log' }>): string => {
  if (probe.kind === 'version') return probe.script;
  if (probe.kind === 'disk') return probe.paths.join('\n');
  return ['{db}', ...probe.databases, ...probe.ifGranted, ...probe.excluded.map((name) => `!${name}`)].join(
    '\n',
  );
};

/** Its request, host and port, query, path or script. */
export const sourceOf = (
  probe:
    | { host: string; port: number }
    | { query: string }
    | ShownRequest
    | { script: string }
    | { path: string }
    | CollectorProbe,
): string => {
  if ('host' in probe) return `${probe.host}:${probe.port}`;
  if ('query' in probe) return probe.query;
  if ('path' in probe) return probe.path;
  if ('url' in probe) return requestText(probe);
  return 'script' in probe ? probe.script : collectorSource(probe);
};

/** What an HTTP probe saw, for callers that judge and word it themselves. */
export type HttpExchange = {
  /** The method and URL, and the final URL after a redirect. */
  request: string;
  /** Absent without a complete response. */
  status?: number | undefined;
  /** `response`: the host refused the connection, or accepted it and gave no usable response. */
  missing?: 'response' | 'status' | 'text' | undefined;
  /** The start of an unexpected response, with secrets masked. */
  excerpt?: string | undefined;
};

/** Covers every row of a result, whatever its size. */
export type ResultDigest = {
  count: number;
  hash: string;
  /** One row per line. Absent if the result is too large to keep. */
  text?: string | undefined;
};

export type ProbeResult = Coded<'evidence'> & {
  /** When it began, in epoch milliseconds. */
  at: number;
  tookMs: number;
  /** `failed` is a fact about the site. `refused` says nothing about it: the probe is wrong, not allowed, or could not be run. */
  outcome: 'ok' | 'failed' | 'refused';
  /** The days a certificate has left, a query's first cell, or the last line of a script, if that is a number. */
  value?: number | undefined;
  /** The path on which a page ended, after any redirects. Absent if `expectText` identifies the page. */
  path?: string | undefined;
  columns?: string[] | undefined;
  rows?: (string | null)[][] | undefined;
  /** The query had more than `maxRows`. */
  truncated?: boolean | undefined;
  http?: HttpExchange | undefined;
  digest?: ResultDigest | undefined;
  collected?: Collected | undefined;
  /** What a script printed. */
  output?: string | undefined;
  /** What was seen, or why it was refused. In English; it may name internal hosts. */
  evidence: string;
};

export type AnyProbe = Probe | CollectorProbe;

export type SiteCheck<P = Probe> = {
  /** `{feature}/{its own id}`, such as `monitor/login`. */
  id: string;
  /** For the customer who signs it. */
  name: string;
  probe: P;
  /** A site agent runs it at this interval by itself. Without one, it runs only on request. */
  everyMs?: number | undefined;
};

export type CheckRequest = { tenant: string; site: string; check: Pick<SiteCheck, 'id' | 'probe'> };

/** What the customer signs: every check that may run at the site, and the addresses that they refer to. */
export type CheckSetContent = {
  site: string;
  url?: string | undefined;
  prometheus?: string | undefined;
  prometheusAuth?: HttpAuth | undefined;
  checks: SiteCheck[];
  /** Apart from `checks`: an earlier agent ignores this field, but rejects a whole set for one unknown probe. */
  collectors?: SiteCheck<CollectorProbe>[] | undefined;
};

export type CheckSet = {
  tenant: string;
  customer: string;
  /** Such as `CS-1001`. */
  no: string;
  site: string;
  version: number;
  /** The content as canonical JSON, and its SHA-256. */
  text: string;
  hash: string;
  createdAt: number;
};

/** A result of a check that a site agent ran by itself. */
export type ScheduledResult = Omit<
  ProbeResult,
  'columns' | 'rows' | 'truncated' | 'output' | 'http' | 'digest' | 'collected'
> & {
  check: string;
};

export const probeLimits = {
  rows: 10_000,
  responseBytes: 4_000_000,
  digestTextBytes: 8_000_000,
  /** The vendor takes messages of up to 1 MiB. */
  agentResultBytes: 900_000,
  redirects: 10,
  checksPerSite: 500,
  inputs: 20,
} as const;
