/** `read.ts CHECKOUT DOOR FILE` reads a sheet with that checkout's code, and prints the time and the longest block of the event loop. */
import { readFile } from 'node:fs/promises';
import { join, parse } from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import type * as Files from '@perennial/connectors/database/files/open-file';
import type * as Tables from '@perennial/tabular/read-table';

const [root = '', door = '', file = ''] = process.argv.slice(2);
const { readTable }: typeof Tables = await import(join(root, 'packages/tabular/src/read-table.ts'));
const { openFile }: typeof Files = await import(
  join(root, 'packages/connectors/src/database/files/open-file.ts')
);

const asImport = async (): Promise<number> => {
  const headings = { code: ['编码'], name: ['名称'], date: ['日期'], quantity: ['数量'], amount: ['金额'] };
  return (await readTable(await readFile(file), { headings, dateColumns: ['date'], maxRows: 1e6 })).rows
    .length;
};

const asGoLive = async (): Promise<number> => {
  const { dir, base, name, ext } = parse(file);
  let rows = 0;
  for (const table of (
    await openFile(dir, { table: name, file: base, extension: ext }, { drafting: true })
  ).values())
    for await (const batch of table.read([...table.columns.keys()], {}, new AbortController().signal))
      batch.each(() => {
        rows += 1;
      });
  return rows;
};

const delay = monitorEventLoopDelay({ resolution: 5 });
delay.enable();
await sleep(20);
const began = performance.now();
const rows = await (door === 'import' ? asImport() : asGoLive());
const ms = performance.now() - began;
await sleep(20);
process.stdout.write(JSON.stringify({ rows, ms, blockedMs: delay.max / 1e6 }));
