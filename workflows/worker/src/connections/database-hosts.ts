import { targetFault } from '@perennial/domain/platform/net/allow';
import { parseVendorList, type VendorEntry } from './vendor-list.ts';

/** `public, db.example:5432, acme-vendor=10.20.0.0/16`. @throws Error naming the entry that cannot be read. */
export const parseDatabaseHosts = (text: string): VendorEntry[] =>
  parseVendorList(text.toLowerCase(), targetFault);

/** An empty setting means `public`. */
export const hostsFor = (entries: readonly VendorEntry[], tenant: string): string[] =>
  entries.length === 0
    ? ['public']
    : entries.filter((entry) => (entry.tenant ?? tenant) === tenant).map(({ value }) => value);
