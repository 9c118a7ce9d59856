import { vendorOf } from '@perennial/domain/scope/rules';
import type { RegisterRepository } from '@perennial/store/customers/register/repository';

/** The names of the sites that these events' reasons give by id. A run of one customer names only that customer's. */
export const siteNamesIn = async (
  registers: Pick<RegisterRepository, 'get'>,
  { tenant, customer }: { tenant: string; customer?: string | undefined },
  events: readonly { reason?: string | undefined }[],
): Promise<Map<string, string>> => {
  const scope = { ...vendorOf({ tenant, requestId: 'site-names' }), ...(customer && { customer }) };
  const words = new Set(events.flatMap(({ reason }) => reason?.match(/[a-z\d](?:[\w.-]*[a-z\d])?/g) ?? []));
  const sites = await Promise.all([...words].map((id) => registers.get(scope, 'sites', id)));
  return new Map(sites.flatMap((site) => (site ? [[site.id, site.name] as const] : [])));
};
