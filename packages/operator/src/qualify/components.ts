/** The versions of what an installation consists of. */
import { release, type } from 'node:os';
import { redact } from '@perennial/devstack/redact';
import { serverVersion } from '@perennial/store/platform/local/server-host';
import { taskQueues } from '@perennial/temporal/task-queues';
import { workflowBuilds } from '@perennial/temporal/workers';
import type { Client } from '@temporalio/client';
import { messageOf } from '../doctor/finding.ts';
import type { Component } from './protocol.ts';

const ask = (name: Component['name'], version: Promise<string>): Promise<Component> =>
  version.then(
    (found) => ({ name, version: found || null }),
    (error: unknown) => ({ name, version: null, error: redact(messageOf(error)) }),
  );

export const readComponents = async (mongodb: string, temporal: Client): Promise<Component[]> => [
  { name: 'node', version: process.versions.node },
  { name: 'system', version: `${type()} ${release()} ${process.arch}` },
  ...(await Promise.all([
    ask('mongodb', serverVersion(mongodb)),
    ask(
      'temporal',
      temporal.workflowService.getSystemInfo({}).then((info) => info.serverVersion),
    ),
    ask(
      'workflows',
      workflowBuilds(temporal, taskQueues.flow).then((builds) =>
        [...builds].map((one) => one ?? '?').join(', '),
      ),
    ),
  ])),
];
