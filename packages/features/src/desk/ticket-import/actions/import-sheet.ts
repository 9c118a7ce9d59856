/** Imports an uploaded sheet of tickets. Every row is checked before the first is stored. */

import { columnMapSchema } from '@perennial/domain/desk/ticket-import/column-map';
import { maxBatchTickets, newImportId } from '@perennial/domain/desk/ticket-import/schema';
import { type FieldFault, invalid } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';

import { TableError } from '@perennial/tabular/error';
import { tooManyRows } from '@perennial/tabular/read-table';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Entry } from '../read/entry.ts';
import { readTableTickets, type TableOptions } from '../read/read-table.ts';
import { type ImportResult, importTickets } from './import-tickets.ts';

/** The sheet is held in memory and answered within one request. The CLI streams larger files. */
const maxRows = 10_000;
const maxFindings = 200;

type Options = Pick<TableOptions, 'encoding' | 'sheet' | 'dateOrder'> & { dryRun: boolean; source?: string };

const atLine = (line: number, { path, code, ...cause }: FieldFault): FieldFault => ({
  path: `/line ${line}${path}`,
  code,
  ...msg('table.atLine', { line, cause }),
});

export const importSheet = async (
  deps: UseCaseDeps,
  scope: Scope,
  bytes: Uint8Array,
  { dryRun, source, ...options }: Options,
) => {
  const warnings = new Map<string, FieldFault>();
  const warn = (text: Message): void =>
    void warnings.set(text.message, { path: '', code: 'warning', ...text });
  // An upload comes without the files that it names.
  const map = columnMapSchema.parse({ columns: { attachments: [] } });
  const entries: Entry[] = [];
  const firstLines = new Map<unknown, number>();
  for await (const entry of readTableTickets(bytes, { ...options, map, hasFiles: false, warn })) {
    const { ticket, errors } = entry;
    const line = firstLines.get(ticket.id);
    if (line === undefined) firstLines.set(ticket.id, entry.line);
    else if (ticket.id)
      errors.push({
        path: '/id',
        code: 'duplicate',
        ...msg('ticketImport.sameId', { id: String(ticket.id), line }),
      });
    // The upload has no map of values, so an unknown module is replaced, with a warning.
    const { module, ...rest } = ticket;
    entry.ticket = JSON.parse(JSON.stringify({ moduleHint: module, ...rest, ...(source && { source }) }));
    if (entries.push(entry) > maxRows) throw tooManyRows(maxRows);
  }
  if (entries.length === 0) throw new TableError('empty', msg('ticketImport.empty'));

  const importId = newImportId();
  const run = async (isDry: boolean): Promise<ImportResult[]> => {
    const results: ImportResult[] = [];
    for (let i = 0; i < entries.length; i += maxBatchTickets) {
      const tickets = entries.slice(i, i + maxBatchTickets).map(({ ticket }) => ticket);
      results.push(...(await importTickets(deps, scope, { tickets, defaults: {}, dryRun: isDry, importId })));
    }
    const faults = entries.flatMap(({ line, errors, locate }, i) =>
      (errors.length > 0 ? errors : (results[i]?.errors ?? [])).map((fault) =>
        atLine(line, locate?.(fault) ?? fault),
      ),
    );
    if (faults.length > 0) throw invalid(faults.slice(0, maxFindings));
    return results;
  };
  const checked = await run(true);
  const results = dryRun ? checked : await run(false);
  for (const warning of results.flatMap((one) => one.warnings)) warn(warning);
  const count = (outcome: ImportResult['outcome']): number =>
    results.filter((one) => one.outcome === outcome).length;
  return {
    ...(!dryRun && { importId }),
    closed: count('closed'),
    open: count('open'),
    existing: count('existing'),
    warnings: [...warnings.values()].slice(0, maxFindings),
  };
};
