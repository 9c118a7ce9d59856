import { isWithin } from '@perennial/domain/contracts/attainment/in-period';
import { printablePack } from '../../../quality/revalidation/queries/pack.ts';
import { packDocument } from '../../../quality/revalidation/report/document.ts';
import { packWorkbook } from '../../../quality/revalidation/report/workbook.ts';
import { evidenceFiles } from '../../../quality/revalidation/rules/pack.ts';
import { revalidationSubject } from '../../../quality/revalidation/rules.ts';
import type { ExportedYear, Item } from './item.ts';

/** The packs of the year's upgrades: every signed edition, and what is still unsigned, so that no failure is left out. */
export const revalidations = async ({
  store,
  scope,
  contract,
  period,
  lang,
  letterhead,
}: ExportedYear): Promise<Item[]> => {
  const cover = await store.contracts.siteCover(scope, contract);
  const items: Item[] = [];
  for (const record of (await store.revalidations.list(scope)).items.toReversed()) {
    const { no, site, state, editions } = record;
    const signed = editions.filter((one) => one.signed).map(({ number }) => number);
    for (const number of state === 'open' || state === 'awaitingSignature'
      ? [...signed, undefined]
      : signed) {
      const of = await printablePack(store, record, number);
      const { pack, text } = of;
      const { at = record.openedAt } = pack.installation;
      if (!isWithin(at, period) || !cover.has(site, at)) continue;
      const document = packDocument(of, lang, letterhead);
      items.push({
        folder: 'reports',
        name: `${no}-e${pack.edition}`,
        title: [`${document.kind} ${no}`, document.title, document.status.text].join(' · '),
        text,
        document,
        needsPdf: true,
        workbook: await packWorkbook(of, lang, letterhead),
        attachments: evidenceFiles(pack),
        ...(number !== undefined && { subject: `${revalidationSubject}/${no}` }),
      });
    }
  }
  return items;
};
