/** What a plan measures at a site. Durations are ms. */
import type { HttpRequest } from '../../../../prevention/probe/rules.ts';

export type Probe =
  /** Measures the full response time in ms. A refused connection or a timeout is a failure. */
  | ({
      kind: 'http';
      path: string;
      expectStatus?: number | number[];
      expectText?: string;
      timeoutMs?: number;
    } & HttpRequest)
  /** One read-only statement. A check measures its first value, an invariant its whole result. */
  | { kind: 'sql'; query: string; timeoutMs?: number }
  | { kind: 'prometheus'; query: string }
  /** A script of the site; it prints the measurement, and exit 0 means that it could be taken. */
  | { kind: 'command'; run: string; timeoutMs?: number }
  /** Calls an external system, which returns `{"value": ...}` or `{"pass": true}`. */
  | { kind: 'webhook'; url: string };

/** The check is `inconclusive` if too many measurements could not be taken. */
export type HealthCheck = {
  id: string;
  title?: { zh: string; en: string };
  probe: Probe;
  /** Number of measurements (default 1) and their interval (default 0). */
  count?: number;
  intervalMs?: number;
  /** How many failed or inconclusive measurements are tolerated. Default 0. */
  failureLimit?: number;
  inconclusiveLimit?: number;
  /** `min` and `max` compare numbers; `equals` compares text. Without them, an HTTP probe passes by its status. */
  expect?: { min?: number; max?: number; equals?: string };
  /** Allowed increase of the median over its pre-upgrade value. Differences up to `ignoreBelow` are ignored. */
  baseline?: { maxIncreasePct: number; ignoreBelow?: number };
};

/** A result that the upgrade must not change, such as a count, sum or hash. Read-only SQL or a script. */
export type Invariant = {
  id: string;
  title?: { zh: string; en: string };
  probe: Extract<Probe, { kind: 'sql' | 'command' }>;
};
