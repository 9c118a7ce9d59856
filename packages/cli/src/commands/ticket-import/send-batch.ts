/** Sends tickets to the API, with their attachments first. */

import type { Cli } from '@perennial/cli-kit/cli';
import { CliFailure } from '@perennial/cli-kit/failure';
import { request } from '@perennial/cli-kit/http/api';
import { parseJson } from '@perennial/cli-kit/json';
import type { TicketImportResult } from '@perennial/client/client';
import type { ImportDefaults } from '@perennial/domain/desk/ticket-import/schema';
import type { PendingFile } from './attachments.ts';

/** `json` is the ticket, already serialised to measure it. */
export type Sendable = { json: string; files: PendingFile[] };

/** Repeating a request is safe, so a short outage is waited out even without `--wait`. */
const defaultWaitSeconds = 30;

export const batchSender = (cli: Cli, defaults: ImportDefaults, dryRun: boolean, importId: string) => {
  const waitSeconds = cli.flags.wait ?? defaultWaitSeconds;
  let hasConnected = false;

  const post = async (batch: Sendable[], isDry: boolean): Promise<TicketImportResult[]> => {
    const body = `{"dryRun":${isDry},"importId":"${importId}","defaults":${JSON.stringify(defaults)},"tickets":[${batch.map(({ json }) => json).join(',')}]}`;
    const reply = await request<{ items: TicketImportResult[] }>(
      cli,
      'intake',
      'POST',
      '/v1/tickets/import',
      {
        file: {
          name: 'perennial import tickets',
          bytes: new TextEncoder().encode(body),
          type: 'application/json',
        },
        ...(hasConnected ? { waitSeconds } : {}),
      },
    );
    hasConnected = true;
    return reply.body.items;
  };

  /** Returns why the API refuses the file, as it does a program. */
  const upload = async ({ name, read }: PendingFile): Promise<string | undefined> => {
    try {
      await cli.intake.post('/v1/attachments', {
        query: { name },
        file: { name, bytes: await read(), type: 'application/octet-stream' },
        waitSeconds,
      });
      return undefined;
    } catch (error) {
      const problem =
        error instanceof CliFailure
          ? parseJson<{ status: number; detail: string }>(error.json ?? '')
          : undefined;
      if (problem?.status !== 415) throw error;
      return `${name}: ${problem.detail}`;
    }
  };

  return async (batch: Sendable[]): Promise<TicketImportResult[]> => {
    if (dryRun || batch.every(({ files }) => files.length === 0)) return post(batch, dryRun);
    // Only the files of tickets that will be imported are uploaded.
    const checked = await post(batch, true);
    const refusals = new Map<number, string>();
    for (const [i, ticket] of batch.entries())
      for (const file of ['closed', 'open'].includes(checked[i]?.outcome ?? '') ? ticket.files : []) {
        const refusal = await upload(file);
        if (refusal !== undefined) refusals.set(i, refusal);
      }
    const results = await post(batch, false);
    return results.map((result, i) => {
      const message = refusals.get(i);
      return message === undefined
        ? result
        : { ...result, errors: [{ path: '/attachments', code: 'refused', message }] };
    });
  };
};
