/** The routes that people use, and how often. */
import { hasSucceeded } from '../perform/outcomes.ts';
import type { World } from '../world/model.ts';
import type { Operation } from '../world/openapi.ts';

/** By their tags in the OpenAPI document. */
const areas =
  `Tickets, Ticket commands, Saved replies, Major incidents, Inbound messages, Inbox, People, Customers,
  Contracts, Renewals, Annual reviews, Approvals, Reports, Surveys, Credits, Statements of account, Customizations,
  Recorded trainings, Releases, Upgrades`.split(/,\s+/);

export const writingRoutes = ({ operations }: World): Operation[] =>
  [...operations.values()].filter(({ method, tag }) => method !== 'GET' && areas.includes(tag));

export const isTicketCommand = ({ path }: Operation): boolean => path.startsWith('/v1/tickets/{no}/');

/** A signature has a step of its own, because it takes two requests. */
export const isSigning = ({ path }: Operation): boolean =>
  /\/approvals\/\{no\}\/(challenge|sign|break-glass|review)$/.test(path);

/** By the end of the route. Any other weighs 4. */
const weights: Record<string, number> = {
  '/v1/tickets': 50,
  '/tasks/{number}/submit': 140,
  '/v1/upgrades': 10,
  '/v1/upgrades/{no}/start': 14,
  '/v1/upgrades/{no}/abort': 1,
  '/v1/upgrades/{no}/pause': 1,
  '/v1/upgrades/{no}/resume': 10,
  '/sites/{site}/retry': 10,
  '/sites/{site}/skip': 1,
  '/v1/releases/{id}/withdraw': 1,
  '/v1/approvals': 12,
  '/payments': 12,
  '/renewal': 16,
  '/v1/contracts': 10,
  '/quarterly/send': 12,
  '/v1/customizations': 8,
  '/estimate': 10,
  '/reactivate': 10,
  '/{id}/roles': 8,
  '/erase': 2,
  '/reset': 2,
  '/tickets/{no}/actions': 16,
  '/triage': 10,
  '/respond': 30,
  '/start': 40,
  '/tickets/{no}/answer': 12,
  '/propose-fix': 70,
  '/approve': 60,
  '/verify': 120,
  '/tickets/{no}/rollback': 30,
  '/tickets/{no}/resume': 40,
  '/tickets/{no}/accept': 30,
  '/close': 16,
  '/reopen': 6,
  '/tickets/{no}/cancel': 1,
  '/merge': 2,
  '/refile': 2,
};

const maxAttempts = 12;

/** A route weighs more until it has succeeded, or has been refused too often. */
export const weightOf = (world: World, { route, path }: Operation): number => {
  const weight = Object.entries(weights).find(([ending]) => path.endsWith(ending))?.[1] ?? 4;
  const attempts = [...(world.outcomes.get(route)?.values() ?? [])].reduce((sum, count) => sum + count, 0);
  return hasSucceeded(world, route) || attempts >= maxAttempts ? weight : weight + 16;
};
