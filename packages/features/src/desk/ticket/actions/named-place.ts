import { moduleIn, sitesIn } from '@perennial/domain/desk/ticket/context/read-names';
import type { TicketOrigin } from '@perennial/domain/desk/ticket/record/rules';
import type { OpenTicket } from '@perennial/domain/desk/ticket/schema';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { choicesOf } from '../queries/choices.ts';
import { placeOf } from './gather-context.ts';

/** A site or module that the form left unknown is read from the text, as that of a mail is. */
export const withNamedPlace = async <Request extends OpenTicket & TicketOrigin>(
  store: Store,
  scope: Scope,
  request: Request,
): Promise<Request> => {
  const { title, description, unknown = [], refiledFrom } = request;
  if (refiledFrom || !(unknown.includes('site') || unknown.includes('module'))) return request;
  const text = `${title}\n${description}`;
  const { customer } = (await placeOf(store, scope, request)).site;
  const { sites, modulesAt } = await choicesOf(store, scope, customer);
  const company = await store.registers.get(vendorOf(scope), 'customers', customer);
  const named = unknown.includes('site') ? sitesIn(text, sites, company?.name) : [];
  const site = named.length === 1 ? named[0]?.id : undefined;
  const modules = modulesAt(site ?? request.site);
  const module = unknown.includes('module') ? moduleIn(text, modules)?.id : undefined;
  const kept = modules.find(({ id }) => id === request.module) ?? (unknown.includes('module') && modules[0]);
  // The stated module is not installed at the site that the text names.
  if (!kept) return request;
  return {
    ...request,
    site: site ?? request.site,
    module: module ?? kept.id,
    unknown: unknown.filter((field) => !(field === 'site' && site) && !(field === 'module' && module)),
    sources: { ...request.sources, ...(site && { site: 'inferred' }), ...(module && { module: 'inferred' }) },
  };
};
