/** What is installed at a site is written by people and by upgrades: a file that is put again knows nothing of the latter. */
import type { RegisterName } from '@perennial/domain/customers/register/schema';
import { siteRow } from '@perennial/domain/customers/register/site';
import { compareVersions } from '@perennial/domain/delivery/release/versions';

/** Where the row says nothing of it, what was known stays. */
export const keepInstalled = (register: RegisterName, row: unknown, old: unknown): unknown => {
  if (register !== 'sites' || old === undefined) return row;
  const { installed } = siteRow.parse(old);
  return installed === undefined ? row : { installed, ...siteRow.parse(row) };
};

/** `acme: erp 1.1.0 -> 1.0.0`: what the row takes for older than it was known to be. */
export const olderThan = (register: RegisterName, row: unknown, old: unknown): string[] => {
  if (register !== 'sites' || old === undefined) return [];
  const { id, installed = [] } = siteRow.parse(row);
  const before = siteRow.parse(old).installed ?? [];
  return installed.flatMap(({ product, version }) => {
    const known = before.find((one) => one.product === product)?.version;
    return known !== undefined && compareVersions(version, known) < 0
      ? [`${id}: ${product} ${known} -> ${version}`]
      : [];
  });
};
