/** `perennial export tickets`: writes NDJSON that `perennial import tickets` reads. */
import { mkdir, open as openFile, rename, rm, writeFile } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import type { Cli } from '@perennial/cli-kit/cli';
import { cannotWrite } from '@perennial/cli-kit/files/write';
import { pathWith, targetOf } from '@perennial/cli-kit/http/api';
import { open } from '@perennial/cli-kit/http/send';
import { t } from '@perennial/cli-kit/language';
import { inertJson } from '@perennial/cli-kit/output/inert';
import type { ExchangeTicket } from '@perennial/client/client';
import { progressBar } from './progress.ts';

/** Returns the fields that say where an attachment's bytes are. */
type Place = (sha256: string) => Promise<object>;

const download = async (cli: Cli, sha256: string): Promise<Buffer> => {
  const path = pathWith('/v1/ticket-export/attachments/{sha256}', { sha256 });
  return Buffer.from(await (await open({ ...targetOf(cli, 'intake'), path })).arrayBuffer());
};

/** Leaves out empty lists. `placed` replaces the attachments. */
const lineOf = (ticket: ExchangeTicket, placed: ReadonlyMap<unknown, object>): string => {
  const json = JSON.stringify(ticket, (_, value: unknown) =>
    Array.isArray(value) && value.length === 0 ? undefined : (placed.get(value) ?? value),
  );
  return `${inertJson(json)}\n`;
};

const writeAll = async (
  cli: Cli,
  place: Place,
  write: (text: string) => Promise<void>,
  onPage?: (count: number) => void,
): Promise<number> => {
  let count = 0;
  for (let cursor: string | undefined; ;) {
    const { body } = await cli.intake.get('/v1/ticket-export', { query: { limit: 500, cursor } });
    for (const ticket of body.items) {
      const files = [ticket, ...(ticket.messages ?? [])].flatMap(({ attachments = [] }) => attachments);
      const placed = new Map<object, object>();
      for (const file of files) placed.set(file, { ...file, ...(await place(file.sha256)) });
      await write(lineOf(ticket, placed));
    }
    count += body.items.length;
    onPage?.(count);
    if (!body.nextCursor) return count;
    cursor = body.nextCursor;
  }
};

/** With `out`, attachments go into a folder beside it. On stdout they are inline, as base64. */
export const exportTickets = async (cli: Cli, out: string | undefined): Promise<void> => {
  if (out === undefined) {
    const inline: Place = async (sha256) => ({ content: (await download(cli, sha256)).toString('base64') });
    await writeAll(cli, inline, async (line) => cli.raw.out(line));
    return;
  }
  const path = resolve(cli.cwd, out);
  const saved = new Set<string>();
  const beside: Place = async (sha256) => {
    if (!saved.has(sha256)) {
      const bytes = await download(cli, sha256);
      await mkdir(`${path}.files`, { recursive: true, mode: 0o700 }).catch(cannotWrite(`${out}.files`));
      await writeFile(join(`${path}.files`, basename(sha256)), bytes).catch(cannotWrite(`${out}.files`));
      saved.add(sha256);
    }
    return { path: `${basename(path)}.files/${sha256}` };
  };
  // An export that fails leaves no file that looks complete.
  const partial = `${path}.partial`;
  const handle = await openFile(partial, 'w', 0o600).catch(cannotWrite(out));
  const bar = progressBar(cli);
  try {
    const write = (line: string): Promise<void> => handle.appendFile(line).catch(cannotWrite(out));
    const tickets = await writeAll(cli, beside, write, (count) =>
      bar.show(0, t('ticketImport.exporting', { count })),
    );
    await rename(partial, path).catch(cannotWrite(out));
    bar.clear();
    cli.printResult({ file: out, tickets, attachments: saved.size }, (result) =>
      t('ticketImport.exported', result),
    );
  } finally {
    bar.clear();
    await handle.close();
    await rm(partial, { force: true });
  }
};
