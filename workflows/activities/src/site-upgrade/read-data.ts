import { reasonOf } from '@perennial/connectors/errors';
import { callTool } from '@perennial/connectors/upgrade/tools/call';
import type { DataReading, ReadingName } from '@perennial/domain/upgrade/data/reading';
import type { TableChecksums } from '@perennial/domain/upgrade/data/schema';
import { CodedError } from '@perennial/messages/coded-error';
import { type Message, msg } from '@perennial/messages/message';
import type { OpenSite } from './at-site.ts';

type Options = {
  saveAs?: ReadingName | undefined;
  earlier?: { name: ReadingName; reading: DataReading | undefined };
  declaredFiles?: string[] | undefined;
  /** Also count the rows written since the earlier reading. */
  countsWrites?: boolean;
};

const readAllTables = async (
  site: OpenSite,
  { earlier, countsWrites }: Options,
  leftMs: () => number,
): Promise<TableChecksums | undefined> => {
  const known = earlier?.reading?.tables;
  const keys = known?.tables.map(({ name, key }): [string, string[]] => [name, key]) ?? [];
  const position = countsWrites ? known?.position : undefined;
  const all: TableChecksums = { tables: [], unreadable: [] };
  let after: string | undefined;
  do {
    const { tables: page } = await callTool(site, {
      tool: 'tables',
      keys,
      position,
      after,
      timeoutMs: leftMs(),
    });
    if (!page) return undefined;
    all.tables.push(...page.tables);
    all.unreadable.push(...page.unreadable);
    all.position ??= page.position;
    after = page.next;
  } while (after !== undefined);
  return all;
};

/** Reads every table and file folder. What cannot be read is named in the result. */
export const readData = async (site: OpenSite, options: Options): Promise<DataReading> => {
  const { plan, record, signal } = site;
  const { saveAs, earlier, declaredFiles: declared = [] } = options;
  const { engine, folders = [] } = plan.data ?? {};
  const messages: Message[] = [];
  const reading: DataReading = { at: Date.now(), failures: [], gaps: [], messages };
  const note = (kind: 'failures' | 'gaps', text: Message): void => {
    reading[kind].push(text.message);
    messages.push(text);
  };
  // A version 1 plan did not ask for the comparison, so its own checks keep half of the time.
  const endsAt = reading.at + site.leftMs() / (plan.version === 1 ? 2 : 1);
  const leftMs = (): number => Math.max(1, Math.floor(endsAt - Date.now()));
  const fail = (code: 'data.tablesFailed' | 'data.filesFailed', error: unknown): void => {
    signal.throwIfAborted();
    note('failures', msg(code, { detail: reasonOf(error) }));
  };
  try {
    reading.tables = await readAllTables(site, options, leftMs);
    if (!reading.tables && engine) note('failures', msg('data.noConnection'));
    else if (!reading.tables && folders.length === 0) note('gaps', msg('data.noConnection'));
    for (const { name: table, reason: detail } of reading.tables?.unreadable ?? [])
      note('failures', msg('data.unreadable', { table, detail }));
  } catch (error) {
    fail('data.tablesFailed', error);
  }
  if (!plan.data) note('gaps', msg('data.noFolders'));
  if (folders.length === 0) return reading;
  try {
    const { files } = await callTool(site, {
      tool: 'files',
      saveAs: saveAs && `${record.upgrade}.${saveAs}`,
      compareWith: earlier?.reading?.files && `${record.upgrade}.${earlier.name}`,
      declared,
      timeoutMs: leftMs(),
    });
    if (!files) throw new CodedError(msg('site.agentUnexpected'));
    reading.files = files;
  } catch (error) {
    fail('data.filesFailed', error);
  }
  return reading;
};
