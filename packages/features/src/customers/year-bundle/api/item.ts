import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import type { Locale } from '@perennial/messages/translate';
import type { Letterhead, PrintedDocument } from '@perennial/report-layout/page/model';
import type { Store } from '../../../store.ts';
import type { ReviewedYear } from '../../annual-review/queries/year.ts';

export const folders = [
  'contract',
  'reports',
  'statements',
  'changes',
  'documents',
  'certificates',
  'records',
] as const;

/** One entry of a year's bundle. It becomes `{folder}/{name}.json`, with a page and attachments beside it. */
export type Item = {
  folder: (typeof folders)[number];
  name: string;
  title?: string;
  text: string;
  document?: PrintedDocument;
  attachments?: { sha256: string; name?: string | undefined }[];
  /** Becomes `{folder}/{name}.xlsx`. */
  workbook?: Uint8Array;
  /** The document is also printed, as `{folder}/{name}.pdf`. */
  needsPdf?: true;
  /** The audit stream that recorded the hash of `text` when it was finalised. */
  stream?: string;
  /** Which version in the stream it is, if there are several. */
  version?: number;
  /** The subject of the approvals that signed `text`, as `{type}/{id}`. */
  subject?: string;
  /** Who approved the work that `text` records. They did not sign `text` itself. */
  approvedBy?: { name: string; at: number }[];
  /** Which of the subject's records it is, if there are several. */
  record?: string;
};

export const workbookPath = ({ folder, name }: Item): string => `${folder}/${name}.xlsx`;

/** `scope` is limited to the contract's customer, so everybody exports the same bundle. */
export type ExportedYear = ReviewedYear & {
  store: Store;
  lang: Locale;
  evidence: Evidence[];
  letterhead: Letterhead;
};

/** Loads the year's evidence of one type, such as `drill`. */
export const fromEvidence = async (
  { evidence, lang }: ExportedYear,
  type: string,
  load: (no: string) => Promise<Item | undefined>,
): Promise<Item[]> => {
  const items: Item[] = [];
  for (const { id, title } of evidence) {
    const item = id.startsWith(`${type}/`) && (await load(id.slice(type.length + 1)));
    if (item) items.push({ title: title[lang === 'en' ? 'en' : 'zh'], ...item });
  }
  return items;
};
