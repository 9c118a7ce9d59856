import type { Alert } from '@perennial/domain/desk/alert/schema';
import { envelopeOf } from '../../ticket/actions/envelope.ts';
import { type Batch, commandTicket, headOf, type Outcome } from './batch.ts';
import { historyOf } from './history.ts';

/** Records the end of alerts. A ticket is told when the last of its alerts has ended. */
export const endAlerts = async (batch: Batch, alerts: readonly Alert[]): Promise<void> => {
  const { deps, scope, report } = batch;
  const unreported = batch.hasEnded ? batch.truncated : 0;
  const history = await historyOf(batch, alerts);
  const ends = alerts.flatMap((alert) => {
    const endedAt = Math.max(Date.parse(alert.endsAt ?? alert.startsAt), alert.startedAt);
    const episodes = history.of(alert);
    const episode =
      episodes.find(({ startedAt }) => startedAt === alert.startedAt) ??
      episodes.find((one) => one.endedAt === undefined && one.startedAt <= endedAt);
    if (!episode) report(alert, { outcome: 'unknown' });
    return episode ? [{ alert, episode: { ...episode, endedAt } }] : [];
  });
  await deps.store.alerts.end(
    scope.tenant,
    ends.map(({ episode }) => episode),
  );
  for (const [no, some] of Map.groupBy(ends, ({ episode }) => episode.no)) {
    const { fingerprint, endedAt } = some.reduce((a, b) =>
      b.episode.endedAt > a.episode.endedAt ? b : a,
    ).episode;
    let outcome: Outcome['outcome'] = 'ended';
    if ((await deps.store.alerts.count(scope.tenant, no)).firing <= unreported) {
      const head = headOf(batch, `alert-ended:${fingerprint}:${endedAt}`);
      const after = await commandTicket(batch, no, envelopeOf('alert-ended', head, { endedAt }));
      if (typeof after === 'string') outcome = after;
    }
    for (const { alert } of some) report(alert, { no, outcome });
  }
};
