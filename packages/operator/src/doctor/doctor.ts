/** `perennial doctor`: runs every check, also after one has failed. No check may change the installation. */

import { temporalOf } from '@perennial/devstack/env';
import { redact } from '@perennial/devstack/redact';
import { serverFreeBytes } from '@perennial/store/platform/local/free-space';
import { serverHost } from '@perennial/store/platform/local/server-host';
import { environmentOf, locateTarget, type TargetOptions } from '../target.ts';
import { checkBucket } from './bucket.ts';
import { checkDisk, freeBytesAt } from './disk.ts';
import { type Finding, failed, messageOf, unknown } from './finding.ts';
import { checkKernel, checkOpenFiles, checkPdf, orOwnKernel } from './host.ts';
import { checkSealing, checkSettings } from './running.ts';
import { checkSmtp } from './smtp.ts';
import {
  checkBackup,
  checkClock,
  checkHolidays,
  checkIndexes,
  checkMasterKey,
  checkStore,
  withStore,
} from './store.ts';
import { checkTemporal, checkWorkers } from './temporal.ts';
import { checkWorkflows } from './workflows.ts';

/** `ok`: no check failed, and every check could be made. */
export type Report = { ok: boolean; checks: ({ name: string } & Finding)[] };

/** Runs a check that depends on another one. An unexpected error leaves it inconclusive. */
const after = async (
  subject: string,
  first: Promise<Finding>,
  check: () => Promise<Finding>,
): Promise<Finding> => {
  if ((await first).status !== 'ok')
    return unknown(`not checked, because ${subject} is not usable`, `fix ${subject} first`);
  return check().catch((error: unknown) =>
    unknown(`not checked: ${messageOf(error)}`, `check the access rights to ${subject}, then run this again`),
  );
};

export const diagnose = async (
  options: TargetOptions,
  now: () => number = Date.now,
  checkPrinting: typeof checkPdf = checkPdf,
): Promise<Report> => {
  const env = environmentOf(options);
  const { dir, ready, mongodb: uri = '', masterKey, anchors, ...target } = locateTarget(options);
  const notRunning = (setting: string): Finding =>
    failed(
      `Perennial is not running in ${dir}, and ${setting} is not set`,
      `run \`perennial up\`, give its --data DIR, or set ${setting}`,
    );
  // Without TEMPORAL_ADDRESS, `perennial serve` uses Temporal's default address.
  const temporal =
    target.temporal ??
    temporalOf({ temporal: 'localhost:7233', namespace: env.TEMPORAL_NAMESPACE || 'default' });
  const store = uri ? checkStore(uri) : Promise.resolve(notRunning('MONGODB_URI'));
  const server =
    target.temporal || uri ? checkTemporal(temporal) : Promise.resolve(notRunning('TEMPORAL_ADDRESS'));
  const local = ready && {
    worker: ready.worker,
    ...(ready.pids.copyWorker ? { copyWorker: ready.copyWorker } : {}),
  };
  const disk = async (): Promise<Finding> => {
    const folders = [dir, anchors].filter((path) => path !== undefined);
    // An unreadable size is reported as unknown.
    const ofStore =
      (await store).status === 'ok' ? await serverFreeBytes(uri).catch(() => undefined) : undefined;
    return checkDisk({
      ...Object.fromEntries(folders.map((path) => [path, freeBytesAt(path)])),
      MongoDB: ofStore,
    });
  };
  const key = after('the store', store, () => checkMasterKey(uri, masterKey));
  const findings: Record<string, Promise<Finding>> = {
    'store': store,
    'temporal': server,
    'workers': after('Temporal', server, () => checkWorkers(temporal, now, local)),
    'master-key': key,
    'audit': after('the master key', key, () =>
      checkSealing(uri, masterKey, { folder: anchors, uri: env.AUDIT_ANCHORS_URI }),
    ),
    'indexes': after('the store', store, () => withStore({ uri }, checkIndexes)),
    ...(ready && dir && { settings: Promise.resolve(checkSettings(dir, env)) }),
    'smtp': checkSmtp(ready?.smtp ?? env.SMTP_URL, env),
    'clock': after('the store', store, () => withStore({ uri }, (opened) => checkClock(opened, now))),
    'holidays': after('the store', store, () => withStore({ uri }, (opened) => checkHolidays(opened, now()))),
    'disk': disk().catch((error: unknown) =>
      unknown(`not checked: ${messageOf(error)}`, 'run this as the user that runs Perennial'),
    ),
    'open-files': after('the store', store, () => serverHost(uri).then(checkOpenFiles)),
    'kernel': after('the store', store, () => serverHost(uri).then(checkKernel)).then(orOwnKernel),
    'bucket': after('the store', store, () => checkBucket(uri, masterKey)),
    'workflows': after('the store', store, () => withStore({ uri }, checkWorkflows)),
    'backup': after('the store', store, () => checkBackup(uri, now())),
  };
  // Last, because loading the browser blocks this process, and the other checks have timeouts.
  findings.pdf = Promise.allSettled(Object.values(findings)).then(() =>
    checkPrinting(env.CHROMIUM_PATH || undefined),
  );
  const checks = await Promise.all(
    Object.entries(findings).map(async ([name, pending]) => {
      const finding = await pending;
      return { name, ...finding, detail: redact(finding.detail) };
    }),
  );
  return { ok: checks.every(({ status }) => status === 'ok' || status === 'warning'), checks };
};

export const reportText = ({ checks }: Report): string =>
  checks
    .flatMap((check) => [
      `${check.status.padEnd(9)}${check.name.padEnd(12)}${check.detail}`,
      ...('remedy' in check ? [`${' '.repeat(21)}remedy: ${check.remedy}`] : []),
    ])
    .join('\n');
