import { mkdtemp, rename, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { temporalOf } from '@perennial/devstack/env';
import { openStore } from '@perennial/features/open-store';
import { ringOf } from '@perennial/store/platform/master-key/ring';
import { Client, Connection } from '@temporalio/client';
import { type BackupResult, writeBackup } from '../backup/backup.ts';
import { findInstallation, type RunOptions } from '../backup/installation.ts';
import { diagnose } from '../doctor/doctor.ts';
import { messageOf } from '../doctor/finding.ts';
import { environmentOf, locateTarget, resolveTarget } from '../target.ts';
import { readComponents } from './components.ts';
import type { Context } from './context.ts';

export type QualifyOptions = RunOptions & {
  out: string;
  intake?: string | undefined;
  tester?: string | undefined;
};

const timeoutMs = 30_000;

const fetchInTime: Context['fetch'] = (url, init) =>
  fetch(url, { ...init, signal: AbortSignal.timeout(timeoutMs) }).catch((cause: unknown) => {
    const why = messageOf(cause instanceof Error ? (cause.cause ?? cause) : cause) || 'no connection';
    throw new Error(
      `The request to ${url} failed (${why}). Start intake, or give its address with --intake.`,
      { cause },
    );
  });

/** Not recorded as the store's last backup, because the check deletes it. */
const temporaryBackup = async (options: RunOptions, uri: string, file: string): Promise<BackupResult> => {
  const draft = await mkdtemp(`${file}.partial-`);
  try {
    const result = await writeBackup(findInstallation(options), uri, { draft, signal: options.signal });
    await rename(join(draft, 'backup'), file);
    return { ...result, file };
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
};

export const openContext = (options: QualifyOptions, tenant: string): Context & AsyncDisposable => {
  const { cwd, out } = options;
  const env = environmentOf(options);
  const target = resolveTarget(options);
  const masterKey = ringOf(target.masterKey);
  const store = openStore({ uri: target.mongodb, masterKey });
  const temporal =
    target.temporal ??
    temporalOf({ temporal: 'localhost:7233', namespace: env.TEMPORAL_NAMESPACE || 'default' });
  const connection = Connection.lazy(temporal.connection);
  const client = new Client({ connection, namespace: temporal.namespace });
  const address =
    options.intake || locateTarget(options).ready?.intake || env.PERENNIAL_INTAKE || target.intakeUrl;
  return {
    store,
    masterKey,
    tenant,
    address: address.replace(/\/$/, ''),
    credentials: [],
    waitMs: timeoutMs,
    fetch: fetchInTime,
    diagnose: () => diagnose(options),
    components: () =>
      connection.withDeadline(Date.now() + timeoutMs, () => readComponents(target.mongodb, client)),
    backUp: () => temporaryBackup(options, target.mongodb, resolve(cwd, out, `${tenant}.backup`)),
    countWorkflows: (of) =>
      connection.withDeadline(
        Date.now() + timeoutMs,
        async () => (await client.workflow.count(`Tenant = '${of}' AND ExecutionStatus = 'Running'`)).count,
      ),
    async [Symbol.asyncDispose]() {
      await Promise.all([connection.close(), store.close()]);
    },
  };
};
