import { coveredText } from '@perennial/compose/coverage';
import { periodText } from '@perennial/compose/period';
import { unmeasuredLines } from '@perennial/compose/unmeasured';
import { confirmationMessages } from '@perennial/messages/platform/confirmation';
import type { Block, Cell, PrintedDocument, Section } from '@perennial/report-layout/page/model';
import { caveat, tableOr } from '@perennial/report-layout/page/sections';
import { formatter } from '@perennial/report-layout/quarterly-report/format';
import type { BundleFile } from '../../../platform/audit/bundle/tiles.ts';
import { yearBundleMessages } from '../messages.ts';
import { type ExportedYear, folders, type Item, workbookPath } from './item.ts';
import type { ItemSignature } from './proofs.ts';
import type { Totals } from './records.ts';

export type Listed = {
  item: Item;
  path: string;
  /** Exists if the item has a document. */
  page: string;
  pdf: BundleFile | undefined;
  signatures: ItemSignature[];
  attachments: { path: string; name: string; sha256: string }[];
};

export const indexDocument = (
  of: ExportedYear,
  entries: readonly Listed[],
  totals: Totals,
  hash: string,
): PrintedDocument => {
  const { contract, year, period, now, lang } = of;
  const [y, { t, at, money, zone }] = [yearBundleMessages(lang), formatter(lang, contract.timeZone)];
  const { nameOf } = of.letterhead;
  const signerText = (one: { name: string; at: number; authentication?: string }): string => {
    const method = one.authentication === 'mailed-code' ? ` · ${confirmationMessages(lang)('method')}` : '';
    return `${one.name} (${at(one.at)}${method})`;
  };
  const rowsOf = ({ item, path, page, pdf, signatures, attachments }: Listed): Cell[][] => {
    const { document, title = `${document?.kind} ${periodText(item.name, lang)}` } = item;
    const signers = new Map((item.approvedBy ?? signatures).map((one) => [one.name, signerText(one)]));
    return [
      [
        document ? { text: title, file: page } : title,
        [...signers.values()].join(', '),
        { text: y('data'), file: path },
      ],
      ...(item.needsPdf
        ? [['', '', pdf ? { text: `${item.name}.pdf`, file: pdf.path } : caveat(y('noPdf'))]]
        : []),
      ...(item.workbook ? [['', '', { text: `${item.name}.xlsx`, file: workbookPath(item) }]] : []),
      ...attachments.map((one): Cell[] => ['', '', { text: one.name, file: one.path }]),
    ];
  };
  const sectionOf = (folder: Item['folder']): Section => {
    const rows = entries.filter(({ item }) => item.folder === folder).flatMap(rowsOf);
    const columns = [
      { title: y('item'), share: 42 },
      { title: y('signedBy'), share: 28 },
      { title: y('file') },
    ];
    return {
      title: y(`folder.${folder}`),
      blocks: [tableOr(y('none'), { columns, rows })],
    };
  };
  const sum = (field: 'due' | 'met'): number =>
    totals.attainment.reduce((total, row) => total + row[field], 0);
  const gaps = unmeasuredLines({ ...totals, contract }, lang, (id) => nameOf('module', id)).map(
    (text): Block => ({ kind: 'text', text }),
  );
  const { percent, coverage } = totals.availability;
  return {
    lang,
    kind: y('title'),
    no: year.id,
    isUnnumbered: true,
    headline: y('headline', { year: year.from.slice(0, 4) }),
    title: nameOf('customer', contract.customer),
    status: { text: y(now < period.to ? 'running' : 'ended', { at: at(now) }) },
    facts: [
      [t('contract'), nameOf('contract', contract.id)],
      [t('period'), { text: `${year.from} – ${year.to}`, note: zone }],
      [y('total.availability'), coveredText({ value: percent, coverage }, lang)],
    ],
    figures: [
      {
        value:
          sum('due') > 0
            ? `${sum('met')} / ${sum('due')}`
            : y(totals.unmeasured?.coverage ? 'notRecorded' : 'nothingDue'),
        label: y('total.attainment'),
      },
      { value: money(totals.credits, totals.currency), label: y('total.credits') },
      { value: money(totals.balance, totals.currency), label: y('total.balance') },
    ],
    sections: [
      ...(gaps.length > 0 ? [{ title: y('beforeRecords'), blocks: gaps }] : []),
      ...folders.map(sectionOf),
    ],
    proof: {
      title: y('verify'),
      lead: y('verifyLead'),
      hash,
      facts: [
        [y('log'), { text: 'README.md', file: 'README.md' }],
        ['totals.json', { text: hash, code: true }],
      ],
    },
    pages: t('pageNumber', { page: '#', pages: '#' }).split('#'),
  };
};
