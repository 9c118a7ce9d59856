/** Collects a new ticket's context from the master data of its site and module. */

import type { Module, Site } from '@perennial/domain/customers/register/schema';
import type { FieldSources } from '@perennial/domain/desk/ticket/context/rules';
import type { GroupRef, TicketContext } from '@perennial/domain/desk/ticket/record/rules';
import { faultClasses } from '@perennial/domain/desk/ticket/rules';
import { type DomainError, invalidField } from '@perennial/domain/errors';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import { changeLine } from '../queries/site-history.ts';

type Registers = Pick<Store, 'registers' | 'tickets'>;

const unknown = (path: string, message: Message): DomainError => invalidField(path, 'unknown', message);

/** Finds a request's site and module. Another customer's site is reported as unknown. */
export const placeOf = async (store: Registers, scope: Scope, asked: { site: string; module: string }) => {
  const staff: Scope = { tenant: scope.tenant, actor: systemActor, requestId: scope.requestId };
  const [site, module] = await Promise.all([
    store.registers.get(scope, 'sites', asked.site),
    store.registers.get(staff, 'modules', asked.module),
  ]);
  if (!site) throw unknown('/site', msg('site.unknown', { site: asked.site }));
  if (!module) throw unknown('/module', msg('site.unknownModule', { module: asked.module }));
  if (site.modules.length > 0 && !site.modules.includes(module.id))
    throw unknown(
      '/module',
      msg('site.moduleNotRun', { site: site.id, module: module.id, modules: site.modules }),
    );
  return { site, module };
};

const groupRef = async (
  store: Registers,
  scope: Scope,
  id: string | undefined,
): Promise<GroupRef | undefined> => {
  const group = id === undefined ? undefined : await store.registers.get(scope, 'groups', id);
  if (!group) return undefined;
  const lead = group.lead === undefined ? undefined : await store.registers.get(scope, 'people', group.lead);
  return {
    id: group.id,
    ...(group.lead === undefined ? {} : { lead: group.lead }),
    ...(lead?.manager === undefined ? {} : { manager: lead.manager }),
    members: group.members,
  };
};

const routingOf = async (
  store: Registers,
  scope: Scope,
  module: Module,
): Promise<TicketContext['routing']> => {
  // Most classes share a group: each is looked up once, and all at the same time.
  const asked = new Map<string, Promise<GroupRef | undefined>>();
  const find = (id: string | undefined): Promise<GroupRef | undefined> => {
    if (id === undefined) return Promise.resolve(undefined);
    const found = asked.get(id) ?? groupRef(store, scope, id);
    asked.set(id, found);
    return found;
  };
  const [owner, ...groups] = await Promise.all([
    find(module.ownerGroup),
    ...faultClasses.map((class_) => find(module.groupByClass[class_])),
  ]);
  const routing: TicketContext['routing'] = owner ? { default: owner } : {};
  faultClasses.forEach((class_, i) => {
    const group = groups[i];
    if (group) routing[class_] = group;
  });
  return routing;
};

/** How many other open tickets of the site are listed. */
const shown = 20;

export const gatherContext = async (
  store: Registers,
  { tenant, requestId }: Scope,
  { site, module }: { site: Site; module: Module },
  { dataScope, openedAt, sources }: { dataScope?: string; openedAt: number; sources?: FieldSources },
): Promise<TicketContext> => {
  const scope: Scope = { tenant, actor: systemActor, requestId };
  // A guess must not hide another module's change.
  const query = {
    before: openedAt,
    maxTickets: shown,
    ...((sources?.module ?? 'stated') === 'stated' && { module: module.id }),
  };
  const [{ lastChange: last, openTickets, runningWork }, interfaces, routing] = await Promise.all([
    store.tickets.siteContext(tenant, site.id, query),
    store.registers.list(scope, 'interfaces', { limit: 200, where: { site: site.id } }),
    routingOf(store, scope, module),
  ]);
  return {
    siteName: site.name,
    timeZone: site.timeZone,
    ...(site.installedVersion === undefined ? {} : { installedVersion: site.installedVersion }),
    ...(site.database === undefined ? {} : { database: site.database }),
    modules: site.modules,
    ...(last ? { lastChange: { no: last.no, what: changeLine(last), at: last.at } } : {}),
    interfaces: interfaces.items.map(({ id, kind, owner, lastChange }) => ({
      id,
      kind,
      owner,
      ...(lastChange === undefined ? {} : { lastChange }),
    })),
    openTickets,
    runningWork,
    ...(dataScope === undefined ? {} : { dataScope }),
    routing,
    automatedChecks: module.checks.map(({ id, kind }) => ({ id, kind })),
    rollbackSteps: module.rollbackSteps.map((s) => s.id),
  };
};
