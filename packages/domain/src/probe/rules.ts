/** One question to a customer's site. Monitors, health checks, security reviews and drills all ask this way. */

/** `url` may be `site:/path`, below the site's own URL. `host` may be `site`, the host of that URL. */
export type Probe = { timeoutMs: number } & (
  | { how: 'http'; url: string; expectStatus: number; expectText?: string | undefined }
  | { how: 'tcp' | 'certificate'; host: string; port: number }
  /** Inputs are bound as `$1`, `$2`, … on PostgreSQL and as `?` on MySQL. */
  | { how: 'sql'; query: string; maxRows?: number | undefined }
  | { how: 'promql'; query: string }
  /** A shell script. Inputs are `PERENNIAL_INPUT_1`, `PERENNIAL_INPUT_2`, …. */
  | { how: 'command'; script: string }
);

export const probeKinds = [
  'http',
  'tcp',
  'certificate',
  'sql',
  'promql',
  'command',
] as const satisfies Probe['how'][];

/** Its URL, host and port, query or script. */
export const sourceOf = (
  probe: { host: string; port: number } | { query: string } | { url: string } | { script: string },
): string => {
  if ('host' in probe) return `${probe.host}:${probe.port}`;
  return 'query' in probe ? probe.query : 'url' in probe ? probe.url : probe.script;
};

export type ProbeResult = {
  /** When it began, in epoch milliseconds. */
  at: number;
  tookMs: number;
  /** `failed` is a fact about the site. `refused` says nothing about it: the probe is wrong, not allowed, or could not be run. */
  outcome: 'ok' | 'failed' | 'refused';
  /** The days a certificate has left, a query's first cell, or the last line of a script, if that is a number. */
  value?: number | undefined;
  columns?: string[] | undefined;
  rows?: (string | null)[][] | undefined;
  /** The query had more than `maxRows`. */
  truncated?: boolean | undefined;
  /** What a script printed. */
  output?: string | undefined;
  /** What was seen, or why it was refused. In English; it may name internal hosts. */
  evidence: string;
};

export type SiteCheck = {
  /** `{feature}/{its own id}`, such as `monitor/login`. */
  id: string;
  /** For the customer who signs it. */
  name: string;
  probe: Probe;
  /** A site agent runs it at this interval by itself. Without one, it runs only on request. */
  everyMs?: number | undefined;
};

export type CheckRequest = { tenant: string; site: string; check: Pick<SiteCheck, 'id' | 'probe'> };

/** What the customer signs: every check that may run at the site, and the addresses that they refer to. */
export type CheckSetContent = {
  site: string;
  url?: string | undefined;
  prometheus?: string | undefined;
  checks: SiteCheck[];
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
export type ScheduledResult = Omit<ProbeResult, 'columns' | 'rows' | 'truncated' | 'output'> & {
  check: string;
};

export const probeLimits = {
  rows: 10_000,
  responseBytes: 4_000_000,
  checksPerSite: 500,
  inputs: 20,
} as const;
