/** Finds blockers, idle transactions and slow statements among a database server's sessions. */
import {
  type Anomaly,
  type Collected,
  collectorLimits as limits,
  noSession,
} from '@perennial/domain/prevention/collector/rules';
import type { Query } from '../../upgrade/data/catalogue.ts';

export type Session = {
  id: number;
  database: string | null;
  account: string;
  state: 'idle' | 'running' | 'waiting';
  /** Durations by the server's clock, so that no time zone is involved. */
  stateMs: number;
  transactionMs: number | undefined;
  /** Masked. Empty outside the site's databases. */
  statement: string;
  blockedBy: number[];
  /** On MySQL, whose table locks are listed apart from its row locks. */
  waitsForTable?: boolean | undefined;
  /** What it waits for, if that is known. */
  lock?: { database: string; table: string } | undefined;
};

export type SessionReader = {
  /** Returns each database in use, whether it is the connection's own, and whether the account has a grant on it. */
  databases: string;
  /** `names` is an SQL list of the site's databases, in hexadecimal. Returns undefined if sessions are hidden. */
  sessions: (query: Query, names: string) => Promise<Session[] | undefined>;
  /** Sets `blockedBy` and `lock`, where `sessions` does not. */
  addLocks?: (query: Query, sessions: Session[]) => Promise<void>;
};

type IsOwn = (database: string | null) => boolean;

const joined = (...parts: (string | null | undefined | false)[]): string => parts.filter(Boolean).join(' · ');
const seconds = (ms: number): string => `${Math.round(ms / 1_000)} s`;
const ago = (ms: number): number => Math.round(Date.now() - ms);
const longestFirst = (sessions: Session[]): Session[] => sessions.toSorted((a, b) => b.stateMs - a.stateMs);
const tableOf = ({ lock }: Session): string | undefined => lock && `${lock.database}.${lock.table}`;

/** Of another site's session, only its id is shown. */
const identify = ({ id, account, database, statement }: Session, isOwn: IsOwn): string =>
  database === null || isOwn(database) ? joined(`#${id}`, account, database, statement) : `#${id}`;

const holderName = (id: number): string => (id === noSession ? 'a prepared transaction' : `#${id}`);

const lineOf = (session: Session, isOwn: IsOwn): string =>
  joined(
    `${session.state} ${seconds(session.stateMs)}`,
    session.transactionMs !== undefined && `transaction ${seconds(session.transactionMs)}`,
    session.blockedBy.length > 0 && `blocked by ${session.blockedBy.slice(0, 5).map(holderName).join(', ')}`,
    identify(session, isOwn),
  );

const summarize = (kind: Anomaly['kind'], sessions: Session[], isOwn: IsOwn): Anomaly[] =>
  longestFirst(sessions)
    .slice(0, 1)
    .map((first) => ({
      kind,
      count: sessions.length,
      since: ago(first.stateMs),
      detail: identify(first, isOwn),
    }));

/** The sessions at the head of the chains that this one waits in. A deadlock has none. */
const rootsOf = (waiter: Session, byId: Map<number, Session>): number[] => {
  const reached = new Set(waiter.blockedBy);
  for (const id of reached) for (const next of byId.get(id)?.blockedBy ?? []) reached.add(next);
  return [...reached].filter((id) => !byId.get(id)?.blockedBy.length);
};

/** Shorter waits and statements are normal. */
const briefMs = 1_000;

export const findBlocking = (sessions: Session[], isOwn: IsOwn): Collected => {
  const byId = new Map(sessions.map((one) => [one.id, one]));
  const waiters = longestFirst(sessions).filter(
    ({ state, lock, database }) => state === 'waiting' && isOwn(lock?.database ?? database),
  );
  const waits = waiters.flatMap((waiter) => rootsOf(waiter, byId).map((root) => ({ root, waiter })));
  const byRoot = Map.groupBy(waits, ({ root }) => root);
  const blockers = [...byRoot]
    .toSorted(([, a], [, b]) => b.length - a.length)
    .flatMap(([id, blocked]): Anomaly[] => {
      const root = byId.get(id);
      const waitMs = blocked[0]?.waiter.stateMs ?? 0;
      if (Math.max(waitMs, root?.transactionMs ?? 0) < briefMs) return [];
      const tables = new Set(blocked.map(({ waiter }) => tableOf(waiter)));
      return [
        {
          kind: 'blocking',
          session: id,
          count: blocked.length,
          since: ago(waitMs),
          idleTransactionAt:
            root?.state === 'idle' && root.transactionMs !== undefined ? ago(root.transactionMs) : undefined,
          detail: joined(...tables, root && identify(root, isOwn)),
        },
      ];
    });
  const explained = new Set(waits.map(({ waiter }) => waiter));
  const unexplained = waiters.filter((one) => !explained.has(one) && one.stateMs >= briefMs);
  const open = sessions.filter(
    (one) =>
      isOwn(one.database) && one.state === 'idle' && one.transactionMs !== undefined && !byRoot.has(one.id),
  );
  const idle = open.filter(({ stateMs }) => stateMs >= limits.idleMs);
  const shown = new Set([...sessions.filter(({ id }) => byRoot.has(id)), ...open, ...waiters]);
  return {
    anomalies: [
      ...blockers.slice(0, 3),
      ...summarize('waiting', unexplained, isOwn),
      ...summarize('idle', idle, isOwn),
    ],
    output: [...shown].map((one) => lineOf(one, isOwn)).join('\n'),
    ...(unexplained.length > 0 && { gap: 'holderHidden' }),
  };
};

export const findSlow = (sessions: Session[], isOwn: IsOwn): Collected => {
  const running = longestFirst(sessions).filter(
    ({ state, stateMs, database }) => state === 'running' && stateMs >= briefMs && isOwn(database),
  );
  const slow = running.filter(({ stateMs }) => stateMs >= limits.slowMs);
  return {
    anomalies: summarize('slow', slow, isOwn),
    output: running.map((one) => lineOf(one, isOwn)).join('\n'),
  };
};
