/** `perennial import tickets`: streams the file to the API in batches. */
import { open } from 'node:fs/promises';
import { dirname, extname, resolve } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import type { Cli } from '@perennial/cli-kit/cli';
import { CliFailure, causeOf, failure, usage } from '@perennial/cli-kit/failure';
import { decode, invalidFile, localFaults, readDocument } from '@perennial/cli-kit/files/read';
import { t } from '@perennial/cli-kit/language';
import { isTimeZone } from '@perennial/domain/contracts/calendar/zone';
import type { ColumnMap } from '@perennial/domain/desk/ticket-import/column-map';
import { columnMapSchema } from '@perennial/domain/desk/ticket-import/column-map';
import { maxTicketBytes, newImportId } from '@perennial/domain/desk/ticket-import/schema';
import type { FieldFault } from '@perennial/domain/errors';
import { faultsOf } from '@perennial/domain/input/faults';
import { parseFile } from '@perennial/domain/input/yaml/parse';
import { withLines } from '@perennial/domain/input/yaml/with-lines';
import type { Entry, Warn } from '@perennial/features/desk/ticket-import/read/entry';
import { readTableTickets } from '@perennial/features/desk/ticket-import/read/read-table';
import { msg } from '@perennial/messages/message';
import type { DateOrder } from '@perennial/tabular/dates';
import { TableError } from '@perennial/tabular/error';
import { hashAttachments } from './attachments.ts';
import { readNdjsonTickets } from './read-ndjson.ts';
import { importReport } from './report.ts';
import { batchSender, type Sendable } from './send-batch.ts';

type Options = {
  [Name in
    | 'map'
    | 'source'
    | 'customer'
    | 'site'
    | 'module'
    | 'timeZone'
    | 'attachments'
    | 'sheet'
    | 'encoding'
    | 'format']?: string;
} & { dryRun?: true; dateOrder?: DateOrder };

const batchTickets = 400;
const batchBytes = 1_000_000;

/** By its content, since exports are often saved under the wrong extension. The file is read several times, so no pipe will do. */
const isNdjson = async (path: string, name: string): Promise<boolean> => {
  const unreadable = (error: unknown): never => {
    throw usage(t('file.unreadable', { name, cause: causeOf(error) }));
  };
  const handle = await open(path).catch(unreadable);
  try {
    if (!(await handle.stat()).isFile()) throw usage(t('ticketImport.notAFile', { name }));
    const { buffer } = await handle.read(Buffer.alloc(256), 0, 256, 0);
    return (
      ['.ndjson', '.jsonl', '.json'].includes(extname(name).toLowerCase()) ||
      /^[^!-~]*\{/.test(buffer.toString('latin1'))
    );
  } finally {
    await handle.close();
  }
};

const entriesOf = async (
  cli: Cli,
  file: string,
  options: Options,
  map: ColumnMap,
  warn: Warn,
): Promise<AsyncGenerator<Entry>> => {
  const path = resolve(cli.cwd, file);
  const { encoding, sheet, format, dateOrder = map.dateOrder, timeZone = map.timeZone } = options;
  if (timeZone !== undefined && !isTimeZone(timeZone))
    throw usage(t('ticketImport.unknownZone', { timeZone }));
  const looksLikeNdjson = await isNdjson(path, file);
  return (format === undefined ? looksLikeNdjson : format === 'ndjson')
    ? readNdjsonTickets(path, {
        map,
        encoding,
        times: { order: dateOrder, stated: dateOrder !== undefined, timeZone },
      })
    : readTableTickets(path, {
        map,
        encoding,
        sheet,
        dateOrder,
        timeZone,
        warn,
        explain: options.dryRun,
        hasFiles: options.attachments !== undefined,
      });
};

type Queued = Pick<Entry, 'line' | 'progress' | 'errors' | 'locate'> & Sendable;

const readColumnMap = async (cli: Cli, name: string | undefined): Promise<ColumnMap> => {
  if (name === undefined) return columnMapSchema.parse({});
  const file = await readDocument(cli, name);
  const document = parseFile(decode(file.bytes), file.type === 'application/json');
  if ('errors' in document) throw invalidFile(cli, name, await localFaults(cli, document.errors));
  const parsed = columnMapSchema.safeParse(document.value ?? {});
  if (parsed.success) return parsed.data;
  throw invalidFile(cli, name, await localFaults(cli, withLines(faultsOf(parsed.error), document.lineOf)));
};

export const importTickets = async (cli: Cli, file: string, options: Options): Promise<void> => {
  // On a machine with much memory, V8 would let the garbage of past batches grow to several times the live data.
  for (const flag of ['--semi-space-growth-factor=1', '--heap-growing-percent=15']) setFlagsFromString(flag);
  const dryRun = options.dryRun === true;
  const map = await readColumnMap(cli, options.map);
  const {
    customer = map.defaults.customer,
    site = map.defaults.site,
    module = map.defaults.module,
    source = map.source,
  } = options;
  const importId = newImportId();
  const report = importReport(cli, file, dryRun, importId);
  const send = batchSender(cli, { customer, site, module }, dryRun, importId);
  const folder = resolve(cli.cwd, options.attachments ?? dirname(file));
  const firstLines = new Map<string, number>();
  let hasLocalTimes = false;

  const prepare = async (entry: Entry): Promise<Queued> => {
    const { line, progress, ticket, errors, locate } = entry;
    if (source !== undefined) ticket.source = source;
    if (typeof ticket.id === 'string') {
      // Joined by JSON, which also copies the ID out of the piece of the file that it is a slice of.
      const key = JSON.stringify([ticket.source, ticket.id.trim()]);
      const first = firstLines.get(key);
      if (first === undefined) firstLines.set(key, line);
      else
        errors.push({
          path: '/id',
          code: 'duplicate',
          ...msg('ticketImport.sameId', { id: ticket.id, line: first }),
        });
    }
    if (!hasLocalTimes && /T[\d:.]+$/.test(String(ticket.openedAt))) {
      hasLocalTimes = true;
      report.warn(msg('ticketImport.siteTimeZone'));
    }
    const files = await hashAttachments(entry, folder, report.warn);
    const json = JSON.stringify(ticket);
    if (Buffer.byteLength(json) > maxTicketBytes)
      errors.push({
        path: '',
        code: 'tooLarge',
        ...msg('ticketImport.tooLarge', { megabytes: maxTicketBytes / 1e6 }),
      });
    return {
      line,
      progress,
      errors,
      locate,
      ...(errors.length > 0 ? { json: '', files: [] } : { json, files }),
    };
  };

  const flush = async (batch: Queued[]): Promise<void> => {
    const results = (await send(batch.filter(({ errors }) => errors.length === 0))).values();
    for (const { line, errors, locate } of batch) {
      const result = errors.length === 0 ? results.next().value : undefined;
      // The server sends these faults, but the generated client leaves their message parameters untyped.
      const found = (result?.errors as FieldFault[] | undefined) ?? errors;
      const faults = found.map((fault) => report.translate(locate?.(fault) ?? fault));
      report.add(line, { outcome: 'failed', warnings: [], ...result, errors: faults });
    }
    report.show(batch.at(-1)?.progress ?? 0);
  };

  // The next batch is read while the server stores this one. Batches never overlap, so numbers follow the file's order.
  let sending: Promise<void> = Promise.resolve();
  try {
    // An empty batch checks the connection, the permission and the defaults.
    await send([]);
    let batch: Queued[] = [];
    let bytes = 0;
    for await (const entry of await entriesOf(cli, file, options, map, report.warn)) {
      cli.signal.throwIfAborted();
      const queued = await prepare(entry);
      bytes += queued.json.length + queued.files.reduce((sum, one) => sum + one.bytes, 0);
      if (batch.push(queued) < batchTickets && bytes < batchBytes) continue;
      await sending;
      sending = flush(batch);
      // The failure is thrown by the next `await sending`; until then it must not count as unhandled.
      sending.catch(() => undefined);
      [batch, bytes] = [[], 0];
    }
    await sending;
    if (batch.length > 0) await flush(batch);
  } catch (error) {
    await Promise.allSettled([sending]);
    report.clear();
    if (error instanceof TableError)
      throw invalidFile(cli, file, [report.translate({ path: '', ...error.fault })]);
    const count = report.counts.closed + report.counts.open;
    if (count === 0 || dryRun) throw error;
    const resume = t('ticketImport.interrupted', { count });
    if (error instanceof CliFailure && !cli.signal.aborted)
      throw new CliFailure(error.code, [...error.lines, resume], error.json, error);
    throw cli.signal.aborted ? failure(resume) : error;
  }
  if (Object.values(report.counts).every((count) => count === 0))
    throw invalidFile(cli, file, [
      report.translate({ path: '', code: 'empty', ...msg('ticketImport.empty') }),
    ]);
  report.print();
  if (report.counts.failed > 0) throw failure(t('ticketImport.someFailed', { count: report.counts.failed }));
};
