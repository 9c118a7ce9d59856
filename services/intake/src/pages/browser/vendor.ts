/** The vendor whose name and hotline the pages show. */
import { ask, Problem } from './http.ts';

type Vendor = {
  name?: string;
  hotline?: string;
  portalCodes?: boolean;
  providers: readonly { name: string; url: string }[];
};

let loaded: Vendor = { providers: [] };

export const vendor = (): Vendor => loaded;

export const loadVendor = async (): Promise<void> => {
  try {
    loaded = await ask<Vendor>('GET', '/auth/sign-in/options');
  } catch (e) {
    // The page works without a name, and its next request reports an outage.
    if (!(e instanceof Problem)) throw e;
  }
};
