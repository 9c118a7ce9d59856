import type { ModuleAt } from '@perennial/definitions/desk/ticket/activities';
import type { Module, Site } from '@perennial/domain/customers/register/schema';
import { notFound } from '@perennial/domain/errors';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { RegisterRepository } from '@perennial/store/customers/register/repository';

/** The current master data of a ticket's site and module. */
export const siteOf = async (
  registers: Pick<RegisterRepository, 'get'>,
  { tenant, site, module }: ModuleAt,
  requestId: string,
): Promise<{ site: Site; module: Module }> => {
  const scope: Scope = { tenant, actor: systemActor, requestId };
  const found = {
    site: await registers.get(scope, 'sites', site),
    module: await registers.get(scope, 'modules', module),
  };
  if (!found.site) throw notFound(msg('site.removed', { site }));
  if (!found.module) throw notFound(msg('site.moduleRemoved', { module }));
  return { site: found.site, module: found.module };
};
