import { findRecord } from '@perennial/feature-kit/record/read-routes';
import { loadLetterhead } from '@perennial/feature-kit/report/letterhead';
import {
  numberedQuery,
  reportFormats,
  sendBytes,
  sendReport,
} from '@perennial/feature-kit/report/report-file';
import { xlsxType } from '@perennial/feature-kit/report/tables';
import { readQuery } from '@perennial/service-kit/body';
import { z } from 'zod';
import { defineReport } from '../../report.ts';
import { printablePack } from './queries/pack.ts';
import { packDocument } from './report/document.ts';
import { packWorkbook } from './report/workbook.ts';

const query = numberedQuery.extend({ edition: z.coerce.number().int().min(1).optional() });

/** GET /exports/revalidation.pdf?no=RV-1001[&lang=en][&edition=1], and `.html`, `.json` and `.xlsx`. */
export const reports = defineReport(
  'revalidation',
  [...reportFormats, 'xlsx'],
  (format, deps) => async (c) => {
    const [{ scope }, { store }] = [c.var, deps];
    const { no, lang, edition } = readQuery(c, query);
    const record = await findRecord(store.revalidations, scope, no);
    const of = await printablePack(store, record, edition);
    const { customer } = record;
    const noted = { what: 'revalidation-pack', of: no, rows: of.pack.requirements.length, customer } as const;
    const file = { text: of.text, hash: of.hash, lang, noted };
    if (format !== 'xlsx')
      return sendReport(
        c,
        { ...file, format, document: (letterhead) => packDocument(of, lang, letterhead) },
        deps,
      );
    const bytes = await packWorkbook(of, lang, await loadLetterhead(store, { ...scope, customer }, lang));
    return sendBytes(c, bytes, { ...file, format }, xlsxType, store);
  },
);
