/** A setting such as `value, acme-vendor=value`. `tenant` is absent where the entry is for every vendor. */
export type VendorEntry = { tenant: string | undefined; value: string };

/** @throws Error with the first fault that `faultOf` finds. */
export const parseVendorList = (
  text: string,
  faultOf: (value: string) => string | undefined,
): VendorEntry[] =>
  text
    .split(',')
    .map((entry) => entry.trim())
    .filter((entry) => entry !== '')
    .map((entry) => {
      const [, tenant, value = ''] = /^(?:([^=/\s]+)=)?(.*)$/s.exec(entry) ?? [];
      const fault = faultOf(value);
      if (fault !== undefined) throw new Error(fault);
      return { tenant, value };
    });
