/** The PostgreSQL server behind Acme's dashboards. It is filled anew at each start, with data up to that day. */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import type { RunQueries } from '@perennial/domain/prevention/probe/batch';
import { installed, rootOf } from '../here.ts';

export const erpSites = ['acme-shanghai', 'acme-suzhou'];

/** `urls` are by site. `runQueries` takes one batch at a time. */
export type DemoErp = { urls: Record<string, string>; runQueries: RunQueries };

let running: { child: ChildProcess; ready: Promise<DemoErp> } | undefined;

const launch = (): NonNullable<typeof running> => {
  const main = join(rootOf(), 'examples/legacy-erp/src/bi/main.ts');
  const child = fork(main, erpSites, {
    execArgv: ['--optimize-for-size'],
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  });
  const ended = text(child.stderr ?? Readable.from([])).then((log) => {
    throw new Error(/^\w*(?:Error|Failure): (.*)/m.exec(log)?.[1] ?? `its process ended: ${log.slice(-300)}`);
  });
  const reply = async <T>(): Promise<T> => (await Promise.race([once(child, 'message'), ended]))[0];
  const runQueries: RunQueries = (batch) => {
    child.send(batch);
    return reply();
  };
  const ready = reply<DemoErp['urls']>().then((urls) => ({ urls, runQueries }));
  // The caller that awaits it reports the failure.
  ready.catch(() => undefined);
  return { child, ready };
};

/** Starts it unless it runs. PostgreSQL is downloaded if it is missing. Undefined in the installed package, which lacks the demo ERP. */
export const demoErp = (): Promise<DemoErp> | undefined => {
  if (installed) return undefined;
  running ??= launch();
  return running.ready;
};

export const stopDemoErp = async (): Promise<void> => {
  const { child } = running ?? {};
  running = undefined;
  if (!child?.kill()) return;
  // A download blocks the process, so that it cannot handle the signal.
  const timer = setTimeout(() => child.kill('SIGKILL'), 3_000);
  await once(child, 'exit');
  clearTimeout(timer);
};
