/** Reads one database of a site, page by page. `database` is undefined for the site's own. */
import { callTool } from '@perennial/connectors/upgrade/tools/call';
import type { DataReading, ReadingName } from '@perennial/domain/delivery/upgrade/data/reading';
import {
  listingBudget,
  type ObjectList,
  type TableChecksum,
  type TableChecksums,
  type TablesRequest,
} from '@perennial/domain/delivery/upgrade/data/schema';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import type { OpenSite } from './at-site.ts';

export type Options = {
  saveAs?: ReadingName | undefined;
  earlier?: { name: ReadingName; reading: DataReading | undefined };
  declaredFiles?: string[] | undefined;
  /** Also count the rows written since the earlier reading. */
  countsWrites?: boolean;
  /** Look for programs that name what was removed since the earlier reading. */
  checksPrograms?: boolean;
  /** Set apart the files that a restore leaves alone. */
  separatesKept?: boolean;
  withVolatile?: boolean;
  /** Keep a listing of rows at the site. The tables of `declared` need exact counts. */
  rows?: { declared?: string[]; isDraft?: boolean } | undefined;
};

export const listingName = ({ record }: OpenSite, name: ReadingName | undefined): string =>
  `${record.upgrade}.${name ?? 'now'}`;

const listingOf = (
  site: OpenSite,
  known: TableChecksum[],
  { rows, saveAs }: Options,
): TablesRequest['listing'] => {
  // A listing is a file at the site.
  if (!site.hasShell) return undefined;
  const listedBy = (kind: TableChecksum['listed']): string[] =>
    known.filter(({ listed }) => listed === kind).map(({ name }) => name);
  return (
    rows && {
      saveAs: listingName(site, saveAs),
      byRow: [...(rows.declared ?? []), ...listedBy('rows')],
      byGroup: listedBy('groups'),
      budget: rows.isDraft ? listingBudget.rehearsal : listingBudget.usual,
    }
  );
};

/** Uses the method and keys of `known`, the reading that it will be compared with. Returns undefined without a connection. */
export const readRows = async (
  site: OpenSite,
  database: string | undefined,
  known: TableChecksums | undefined,
  options: Options,
): Promise<TableChecksums | undefined> => {
  const request = {
    database,
    keys: known?.tables.map(({ name, key }): [string, string[]] => [name, key]) ?? [],
    position: options.countsWrites ? known?.position : undefined,
    withVolatile: options.withVolatile,
    listing: listingOf(site, known?.tables ?? [], options),
  };
  const all: TableChecksums = { method: known && (known.method ?? 1), tables: [], unreadable: [] };
  let after: string | undefined;
  do {
    const method = all.method ?? 2;
    const { tables: page } = await callTool(site, {
      tool: 'tables',
      ...request,
      method,
      after,
      timeoutMs: site.leftMs(),
    });
    if (!page) return undefined;
    all.method ??= page.method ?? 1;
    if (all.method !== (page.method ?? 1)) throw new CodedError(msg('comparison.otherMethod'));
    all.tables.push(...page.tables);
    all.unreadable.push(...page.unreadable);
    all.position ??= page.position;
    all.listingError ??= page.listingError;
    after = page.next;
  } while (after !== undefined);
  return all;
};

export const readSchema = async (
  site: OpenSite,
  database: string | undefined,
  removed?: TablesRequest['removed'],
): Promise<ObjectList> => {
  const pages: ObjectList[] = [];
  let after: string | undefined;
  do {
    const request = { database, objects: true, withoutRows: true, keys: [], after, timeoutMs: site.leftMs() };
    const { tables: page } = await callTool(site, { tool: 'tables', ...request, removed });
    if (!page?.schema) throw new CodedError(msg('siteTest.noDatabase'));
    pages.push(page.schema);
    after = page.next;
  } while (after !== undefined);
  const distinct = (list: 'unknown' | 'hiddenTypes'): string[] => [
    ...new Set(pages.flatMap((page) => page[list])),
  ];
  return {
    objects: pages.flatMap(({ objects }) => objects),
    unknown: distinct('unknown'),
    hiddenTypes: distinct('hiddenTypes'),
  };
};
