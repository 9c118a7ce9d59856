/** Decides whether a ticket or a diagnosis shares the site's latest run, or starts one. */

import type { Site } from '@perennial/domain/customers/register/schema';
import { sameOutageMs } from '@perennial/domain/desk/ticket/outage';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isUnresolved } from '@perennial/domain/desk/ticket/rules';
import { DomainError } from '@perennial/domain/errors';
import { type CollectorRun, collectsAutomatically } from '@perennial/domain/prevention/collector/rules';
import { diagnosisLimits } from '@perennial/domain/prevention/diagnosis/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Store } from '../../../store.ts';
import { collectorsAt } from '../../product/queries/of-site.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

/** Urgent tickets this close together are taken to have one cause. */
const sameFaultMs = 10 * 60_000;

/** The ticket's site, if it has collectors and still belongs to the ticket's customer. */
export const collectingSite = async (
  store: Store,
  scope: Scope,
  ticket: TicketRecord,
): Promise<Site | undefined> => {
  const site = await store.registers.get(scope, 'sites', ticket.site);
  return site?.customer === ticket.customer && (await collectorsAt(store, scope, site)).length > 0
    ? site
    : undefined;
};

const isOutage = ({ outageAt, level, impact }: TicketRecord): boolean =>
  outageAt !== undefined || (level === 'P1' && impact === 'site');

const isUsable = ({ customer, endedAt, results }: CollectorRun, site: Site): boolean =>
  customer === site.customer &&
  (endedAt === undefined || results.some(({ gap, anomalies }) => !gap || anomalies.length > 0));

const unresolvedOf = async (store: Store, scope: Scope, run: CollectorRun): Promise<TicketRecord[]> =>
  (await Promise.all(run.tickets.map((no) => store.tickets.get(scope, no))))
    .flatMap((found) => found?.record ?? [])
    .filter((ticket) => ticket.site === run.site && isUnresolved(ticket));

const isSameFault = async (
  { store, now }: Deps,
  scope: Scope,
  run: CollectorRun,
  ticket: TicketRecord,
): Promise<boolean> => {
  const age = now() - run.at;
  if (run.endedAt === undefined) return true;
  if (run.tickets.length === 0) return age < diagnosisLimits.shareMs;
  return (await unresolvedOf(store, scope, run)).some(
    (other) =>
      other.no !== ticket.no &&
      collectsAutomatically(other) &&
      age < (isOutage(other) && isOutage(ticket) ? sameOutageMs : sameFaultMs),
  );
};

/** `cause` is that of `queueEvidence`. */
export const collectForTicket = async (
  deps: Deps,
  scope: Scope,
  no: string,
  cause: string,
): Promise<void> => {
  const { tickets, collectorRuns: runs } = deps.store;
  const ticket = (await tickets.get(scope, no))?.record;
  const site = ticket && isUnresolved(ticket) && (await collectingSite(deps.store, scope, ticket));
  if (!ticket || !site) return;
  if (cause === 'placed' && (await runs.ofTicket(scope.tenant, no)).some((run) => run.site === site.id))
    return;
  const latest = await runs.latest(scope.tenant, site.id);
  if (latest && isUsable(latest, site) && (await isSameFault(deps, scope, latest, ticket)))
    await runs.attach(latest, no);
  else await runs.start(scope, site, latest, [no]);
};

/** Joins a run in progress. The tickets that shared the last run get the new one too. */
export const collectOnRequest = async (
  { store }: Deps,
  scope: Scope,
  ticket: TicketRecord,
): Promise<void> => {
  const site = await collectingSite(store, scope, ticket);
  if (!site)
    throw new DomainError(
      'record.illegalTransition',
      msg('collector.none', { site: ticket.context.siteName }),
    );
  const latest = await store.collectorRuns.latest(scope.tenant, site.id);
  if (latest?.customer === site.customer && latest.endedAt === undefined)
    return store.collectorRuns.attach(latest, ticket.no);
  const others = latest?.tickets.includes(ticket.no) ? await unresolvedOf(store, scope, latest) : [];
  await store.collectorRuns.start(scope, site, latest, [ticket.no, ...others.map(({ no }) => no)]);
};

/** Returns the id of a recent or new run, or undefined at a site without collectors. */
export const collectForDiagnosis = async (
  { store, now }: Deps,
  scope: Scope,
  site: Site,
): Promise<string | undefined> => {
  if ((await collectorsAt(store, scope, site)).length === 0) return undefined;
  const latest = await store.collectorRuns.latest(scope.tenant, site.id);
  const isRecent =
    latest?.customer === site.customer &&
    (latest.endedAt === undefined || now() - latest.at < diagnosisLimits.shareMs);
  return isRecent ? latest.id : store.collectorRuns.start(scope, site, latest, []);
};
