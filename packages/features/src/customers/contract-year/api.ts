/** Contract years are read-only: evidence completes an obligation, and an amendment of the contract changes one. */

import { notFound } from '@perennial/domain/errors';
import { overlapsPeriod } from '@perennial/domain/platform/access/period';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { spanOf } from '@perennial/domain/time/dates';
import { tagOf } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../api-deps.ts';
import { portfolioSchema, yearSchema } from './api/responses.ts';
import { portfolioQuery } from './model.ts';
import { yearDelivery } from './queries/delivered.ts';
import type { YearHead } from './queries/reads.ts';
import { contractYear } from './records.ts';
import { isPending } from './rules.ts';

const nextDue = ({ summary }: YearHead): string => summary.next?.dueOn ?? '9999';

const byUrgency = (a: YearHead, b: YearHead): number =>
  b.summary.overdue - a.summary.overdue || nextDue(a).localeCompare(nextDue(b)) || (a.id < b.id ? -1 : 1);

const isGranted = (scope: Scope, year: Pick<YearHead, 'from' | 'to' | 'timeZone'>): boolean => {
  if (!scope.period) return true;
  const { startsAt, endsAt } = spanOf(year.timeZone, year);
  return overlapsPeriod(scope, startsAt, endsAt);
};

export const routes: Routes = (app, { store, now }) => {
  const shared = { method: 'get', permission: 'contract-year.read', tag: tagOf(contractYear) } as const;
  route(app, {
    ...shared,
    path: '/v1/contract-years',
    summary: 'List contract years, those with the most overdue obligations first',
    description: 'A new contract appears within a minute.',
    query: portfolioQuery,
    response: portfolioSchema,
    handle: async (c, { readQuery, respond }) => {
      const query = readQuery();
      const all = (await store.yearReads.portfolio(c.var.scope, query))
        .filter((year) => isGranted(c.var.scope, year))
        .sort(byUrgency);
      const lead = await store.yearReads.defaultOwner(c.var.scope.tenant);
      for (const { summary } of all) if (summary.next) summary.next.owner ??= lead;
      const start = Number(query.cursor ?? 0);
      const end = start + query.limit;
      const sum = (state: 'done' | 'open' | 'overdue' | 'missed'): number =>
        all.reduce((total, { summary }) => total + summary[state], 0);
      return respond({
        items: all.slice(start, end),
        nextCursor: end < all.length ? `${end}` : undefined,
        totals: {
          years: all.length,
          done: sum('done'),
          open: sum('open'),
          overdue: sum('overdue'),
          missed: sum('missed'),
        },
      });
    },
  });
  route(app, {
    ...shared,
    path: '/v1/contract-years/:id',
    summary: 'Get a contract year: the twelve services with their obligations, use and evidence',
    description: '`id` is the contract and the year of its first day, such as `acme-service.2026`.',
    response: yearSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const id = c.req.param('id');
      const year = await yearDelivery(store, scope, id, Math.min(now(), (scope.period?.to ?? Infinity) - 1));
      if (!year || !isGranted(scope, year)) throw notFound(msg('contractYear.notFound', { id }));
      const vendor = { tenant: scope.tenant, requestId: scope.requestId, actor: systemActor };
      const lead = await store.yearReads.defaultOwner(scope.tenant);
      for (const { obligations } of year.services)
        for (const one of obligations.filter(isPending)) one.owner ??= lead;
      const owners = new Set(
        year.services.flatMap(({ obligations }) => obligations.flatMap(({ owner }) => owner ?? [])),
      );
      const people = await Promise.all(
        [...owners].map((owner) => store.registers.get(vendor, 'people', owner)),
      );
      return respond({ ...year, owners: people.flatMap((person) => person ?? []) });
    },
  });
};
