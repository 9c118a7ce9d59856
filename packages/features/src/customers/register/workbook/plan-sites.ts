import { type Customer, type Site, siteRow } from '@perennial/domain/customers/register/schema';
import { msg } from '@perennial/messages/message';
import { nameKey } from '../../../desk/ticket-import/actions/directory.ts';
import type { CustomerOrigin } from '../records.ts';
import { type CustomerEntry, isCorrection, type Planning } from './planning.ts';
import { siteNamesIn } from './read.ts';

/** Returns the customer's sites by the key of their name in the file. `formerName` is the customer's before the import. */
export const planSites = (
  planning: Planning,
  entry: CustomerEntry,
  customer: Customer,
  formerName: string,
  origin: CustomerOrigin,
): Map<string, Site> => {
  const { note, fail, changes, timeZone } = planning;
  const stored = planning.sites.get(customer.id) ?? [];
  const wanted = new Map(
    entry.rows.flatMap((row) =>
      siteNamesIn(row).map((name) => [nameKey(name), { name, cell: row.cell('site') }] as const),
    ),
  );
  if (wanted.size === 0 && stored.length === 0) note(entry.cell, msg('workbook.noSite'));
  if (wanted.size === 0 && stored.every(({ name }) => name === formerName))
    wanted.set(nameKey(customer.name), { name: customer.name, cell: entry.cell });

  const bases = new Map(origin.sites?.map(({ id, name }) => [id, name]));
  const sites = new Map(
    stored.map((site) => [
      wanted.has(nameKey(site.name)) ? nameKey(site.name) : nameKey(bases.get(site.id) ?? site.name),
      site,
    ]),
  );
  const dropped = stored.filter(({ id, name }) => bases.get(id) === name && !wanted.has(nameKey(name)));
  for (const [key, { name, cell }] of wanted) {
    if (name.length > 200) fail(cell, msg('workbook.tooLong', { max: 200 }));
    else if (!sites.has(key)) {
      const spare = dropped.shift();
      // The site that was named after its customer was only a stand-in.
      const old =
        spare && (spare.name === formerName || isCorrection(planning, cell, name, spare.name))
          ? spare
          : undefined;
      const id = old?.id ?? planning.newId.site(`${customer.id} site ${sites.size + 1}`);
      const row = siteRow.parse({ id, customer: customer.id, timeZone, ...old, name });
      if (old) sites.delete(nameKey(old.name));
      sites.set(key, row);
      changes.sites.push({ row, old });
    }
    const site = sites.get(key);
    if (site) bases.set(site.id, name);
  }
  origin.sites = [...bases].map(([id, name]) => ({ id, name }));
  return sites;
};
