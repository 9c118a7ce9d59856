/** Reads a database as an upgrade does, in a process of its own, and prints the time and peak memory. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { journalTarget } from '@perennial/connectors/upgrade/journal/open';
import { localShell } from '@perennial/connectors/upgrade/shell/local';
import { runTool, type ToolSite } from '@perennial/connectors/upgrade/tools/run';
import { listingBudget, type TablesRequest } from '@perennial/domain/delivery/upgrade/data/schema';
import { peakMb } from '../usage.ts';

const [url = '', ...byRow] = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), 'perennial-site-'));
const site: ToolSite = {
  plan: {},
  planHash: '',
  target: journalTarget(localShell(), { folder, env: {}, secrets: [] }),
  databases: async () => [{ url, trusted: true, allow: [] }],
};
const read = (request: Partial<TablesRequest>) =>
  runTool(
    site,
    { tool: 'tables', method: 2, keys: [], timeoutMs: 3_600_000, ...request },
    new AbortController().signal,
  );

try {
  const began = performance.now();
  const { tables: page } = await read({
    listing: { saveAs: 'before', byRow, byGroup: [], budget: listingBudget.usual },
  });
  if (page?.listingError) throw new Error(page.listingError);
  await read({ objects: true });
  const rows = page?.tables.reduce((sum, table) => sum + table.rows, 0);
  process.stdout.write(`${performance.now() - began} ${peakMb(process.pid)} ${rows}`);
} finally {
  rmSync(folder, { recursive: true });
}
