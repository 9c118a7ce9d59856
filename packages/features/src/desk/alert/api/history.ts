import type { Alert } from '@perennial/domain/desk/alert/schema';
import type { AlertEpisode } from '@perennial/store/desk/alert/port';
import type { Batch } from './batch.ts';

const stormWindowMs = 5 * 60_000;

export type History = {
  /** The episodes of this alert's fingerprint, latest first. */
  of: (alert: Alert) => AlertEpisode[];
  /** The episodes with this alert's name that reached the site in the last five minutes. */
  recentLike: (alert: Alert) => AlertEpisode[];
};

/** Tickets from before episodes were stored are found by their idempotency key, or by their fingerprint. */
const unrecordedEpisodes = async (
  { deps: { store }, scope, site }: Batch,
  alerts: readonly Alert[],
): Promise<AlertEpisode[]> => {
  const tickets = await store.alerts.tickets(
    scope.tenant,
    site,
    alerts.map(({ fingerprint }) => fingerprint),
  );
  const found = alerts.map(async ({ fingerprint, startsAt, startedAt, name }) => {
    const episode = { site, fingerprint, name, priority: '', folded: false, receivedAt: 0 };
    const request = await store.tickets.findRequest(scope, `alert:${fingerprint}:${startsAt}`);
    if (request && (await store.tickets.get(scope, request.no))?.record.site === site)
      return [{ ...episode, no: request.no, startedAt }];
    const ticket = tickets.find((one) => one.fingerprint === fingerprint);
    return ticket ? [{ ...episode, no: ticket.no, startedAt: 0 }] : [];
  });
  return (await Promise.all(found)).flat();
};

export const historyOf = async (batch: Batch, alerts: readonly Alert[]): Promise<History> => {
  const { deps, scope, site, receivedAt } = batch;
  const since = receivedAt - stormWindowMs;
  const fingerprints = alerts.map(({ fingerprint }) => fingerprint);
  const stored = await deps.store.alerts.find(scope.tenant, { site, fingerprints, since });
  const byFingerprint = Map.groupBy(stored, ({ fingerprint }) => fingerprint);
  const unseen = alerts.filter(({ fingerprint }) => !byFingerprint.has(fingerprint));
  for (const episode of await unrecordedEpisodes(batch, unseen))
    byFingerprint.set(episode.fingerprint, [episode]);
  const recent = Map.groupBy(
    stored.filter((episode) => episode.receivedAt >= since),
    ({ name }) => name,
  );
  return {
    of: ({ fingerprint }) => byFingerprint.get(fingerprint) ?? [],
    recentLike: ({ name }) => recent.get(name) ?? [],
  };
};
