import { textHash } from '@perennial/domain/platform/hash/text';
import type { Column, PrintedDocument } from '@perennial/report-layout/page/model';
import { formatter } from '@perennial/report-layout/quarterly-report/format';
import { yearBundleMessages } from '../../messages.ts';
import type { ExportedYear, Item } from '../item.ts';

const pageFormatter = ({ lang, contract, letterhead }: ExportedYear) => {
  const fmt = formatter(lang, contract.timeZone);
  return {
    ...fmt,
    y: yearBundleMessages(lang),
    nameOf: letterhead.nameOf,
    time: (at: number | null | undefined): string => (typeof at === 'number' ? fmt.at(at) : '–'),
  };
};
export type PageFormatter = ReturnType<typeof pageFormatter>;

export type Page = Pick<PrintedDocument, 'kind' | 'sections'> &
  Partial<Pick<PrintedDocument, 'no' | 'title' | 'status' | 'facts'>>;

export const columnsOf = (...titles: string[]): Column[] => titles.map((title) => ({ title }));

/** Adds a readable page to a record that has no report of its own. */
export const withPage = (of: ExportedYear, item: Item, pageOf: (fmt: PageFormatter) => Page): Item => {
  const fmt = pageFormatter(of);
  const { t, y, l, nameOf } = fmt;
  const { facts = [], ...page } = pageOf(fmt);
  const [hash, file] = [textHash(item.text), `${item.name}.json`];
  const document: PrintedDocument = {
    lang: of.lang,
    no: item.name,
    isUnnumbered: page.no === undefined,
    title: l('period.range', { from: of.year.from, to: of.year.to }),
    status: { text: y('ended', { at: fmt.at(of.now) }), note: fmt.zone },
    facts: [[t('customer'), nameOf('customer', of.contract.customer)], ...facts],
    figures: [],
    proof: {
      title: t('proof'),
      lead: y('pageLead'),
      hash,
      facts: [
        [y('data'), { text: file, file, note: hash }],
        [y('title'), { text: y('index'), file: '../index.html' }],
      ],
    },
    pages: t('pageNumber', { page: '#', pages: '#' }).split('#'),
    ...page,
  };
  return { title: document.title, ...item, document };
};
