/** Evidence from tickets, upgrades, migrations, changes, customizations, regulation updates and improvement actions. */

import { periodOn } from '@perennial/domain/contracts/contract/periods';
import { serviceOf } from '@perennial/domain/contracts/entitlement/service-of';
import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import { hasReports } from '@perennial/domain/delivery/upgrade/site/rules';
import { spanOf } from '@perennial/domain/time/dates';
import { inBoth } from '@perennial/messages/customers/contract-year';
import { monthsIn } from './months.ts';
import { underOneContract } from './one-contract.ts';
import { type EvidenceSource, untranslated, withoutObligation } from './source.ts';

/** The service desk's tickets are counted by month. A request for another service is a piece of its own. */
const tickets: EvidenceSource = async (query) => {
  const { store, scope, contract, from, to, asOf } = query;
  if (query.deliveriesOnly) return [];
  const closed = await store.yearReads.closedTickets(scope, contract, { from, to: Math.min(to, asOf + 1) });
  const byService = Map.groupBy(closed, ({ type, requestKind }) => serviceOf(type, requestKind));
  const desk = monthsIn(query).flatMap((month): Evidence | [] => {
    const { startsAt, endsAt } = spanOf(contract.timeZone, month);
    const own = (byService.get('desk') ?? []).filter(({ at }) => startsAt <= at && at < endsAt);
    if (own.length === 0) return [];
    return {
      id: `tickets/${month.from}`,
      service: 'desk',
      basis: 'measured',
      at: own.reduce((last, { at }) => Math.max(last, at), 0),
      title: inBoth((t) => t('evidence.tickets', { count: own.length })),
      link: `/reports?contract=${contract.id}&period=${periodOn({ ...contract, periods: 'contract' }, 'month', month.from).name}`,
    };
  });
  byService.delete('desk');
  const requests = [...byService].flatMap(([service, own]) =>
    own.map(
      ({ no, title, at }): Evidence => ({
        id: `ticket/${no}`,
        service,
        basis: 'recorded',
        at,
        title: untranslated(no, title),
        link: `/tickets/${no}`,
      }),
    ),
  );
  return [...desk, ...requests];
};

/** Tickets that were resolved before their import, by month. */
const earlierTickets: EvidenceSource = async (query) => {
  const { store, scope, contract, from, to } = query;
  const found = query.deliveriesOnly
    ? []
    : await store.openings.unmeasuredTickets(scope, contract, { from, to });
  const times = found.flatMap(({ isHistory, resolvedAt }) => (isHistory && resolvedAt) || []);
  return monthsIn(query).flatMap((month): Evidence | [] => {
    const { startsAt, endsAt } = spanOf(contract.timeZone, month);
    const own = times.filter((at) => startsAt <= at && at < endsAt);
    if (own.length === 0) return [];
    return {
      id: `earlier-tickets/${month.from}`,
      service: 'desk',
      basis: 'entered',
      at: own.reduce((last, at) => Math.max(last, at)),
      title: inBoth((t) => t('evidence.earlierTickets', { count: own.length })),
      link: `/reports?contract=${contract.id}&period=${month.from}..${month.to}`,
    };
  });
};

const upgrades: EvidenceSource = async ({ store, scope }) => {
  const upgraded = await store.yearReads.upgradedSites(scope);
  const sites = await store.registers.getMany(
    scope,
    'sites',
    upgraded.map(({ site }) => site),
  );
  return upgraded.map(({ upgrade: no, site, to: version, updatedAt, steps }) => ({
    id: `upgrade/${no}/${site}`,
    service: 'maintenance',
    basis: hasReports({ steps }) ? 'recorded' : 'measured',
    at: updatedAt,
    site,
    title: inBoth((t) => t('evidence.upgrade', { no, site: sites.get(site)?.name ?? site, version })),
    link: `/upgrades/${no}`,
  }));
};

const migrations: EvidenceSource = async ({ store, scope }) =>
  (await store.yearReads.closedMigrations(scope)).map(({ no, title, site, finish, updatedAt }) => ({
    id: `migration/${no}`,
    service: 'migration',
    basis: 'measured',
    at: finish?.at ?? updatedAt,
    site,
    title: untranslated(no, title),
    link: `/migrations/${no}`,
  }));

/** An upgrade's change record is evidence, but no second delivery beside the upgrade. */
const changes: EvidenceSource = async ({ store, scope, deliveriesOnly }) =>
  (await store.yearReads.closedChanges(scope))
    .filter(({ source }) => !(deliveriesOnly && source?.type === 'upgrade'))
    .map(({ no, title, endedAt, updatedAt, approval, sites }) => ({
      id: `change/${no}`,
      sites,
      service: 'change',
      basis: approval ? 'signed' : 'recorded',
      at: endedAt ?? updatedAt,
      title: untranslated(no, title),
      link: `/changes/${no}`,
    }));

const improvements: EvidenceSource = async ({ store, scope, contract }) =>
  (await store.improvements.list(scope, { contract: contract.id, state: 'done' })).items.map(
    ({ no, what, openedAt, closedAt = openedAt }) => ({
      id: `improvement/${no}`,
      service: 'improvement',
      basis: 'recorded',
      at: closedAt,
      title: untranslated(no, what),
      link: `/records/improvements/${no}`,
    }),
  );

export const workEvidence: EvidenceSource[] = [
  tickets,
  earlierTickets,
  improvements,
  ...[upgrades, migrations, changes].map(underOneContract),
].map(withoutObligation);
