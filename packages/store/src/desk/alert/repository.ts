import type { StoreContext } from '../../core/context.ts';
import type { AlertEpisode } from './port.ts';

const retentionMs = 400 * 86_400_000;

const episodeId = (tenant: string, { site, fingerprint, startedAt }: AlertEpisode): string =>
  `${tenant}/${site}/${fingerprint}/${startedAt}`;

const firing = { endedAt: { $exists: false } };

export const alertRepository = ({ rows }: Pick<StoreContext, 'rows'>) => ({
  /** A site's episodes that have one of the fingerprints or were received at `since` or later; latest start first. */
  find: (
    tenant: string,
    { site, fingerprints, since }: { site: string; fingerprints: readonly string[]; since: number },
  ): Promise<AlertEpisode[]> =>
    rows.alerts
      .find({
        $or: [
          { tenant, site, fingerprint: { $in: fingerprints } },
          { tenant, site, receivedAt: { $gte: since } },
        ],
      })
      .project<AlertEpisode>({ _id: 0, tenant: 0, expiresAt: 0 })
      .sort({ startedAt: -1 })
      .toArray(),
  /** A site's tickets, unless archived, that were opened for one of the fingerprints; newest first. */
  tickets: (
    tenant: string,
    site: string,
    fingerprints: readonly string[],
  ): Promise<{ no: string; fingerprint: string }[]> =>
    rows.tickets
      .find({ tenant, site, fingerprint: { $in: fingerprints } })
      .project<{ no: string; fingerprint: string }>({ _id: 0, no: '$record.no', fingerprint: 1 })
      .sort({ number: -1 })
      .toArray(),
  /** Adds episodes of one site, unless they exist. Earlier episodes of the same alerts end, also if their end was never reported. */
  async add(tenant: string, episodes: readonly AlertEpisode[]): Promise<void> {
    const [latest] = episodes.toSorted((a, b) => b.startedAt - a.startedAt);
    if (!latest) return;
    const { site, startedAt } = latest;
    const fingerprint = { $in: episodes.map((one) => one.fingerprint) };
    const _id = { $nin: episodes.map((one) => episodeId(tenant, one)) };
    const earlier = { tenant, site, fingerprint, _id, startedAt: { $lt: startedAt }, ...firing };
    await rows.alerts.updateMany(earlier, { $set: { endedAt: startedAt } });
    const expiresAt = new Date(Date.now() + retentionMs);
    const writes = episodes.map((episode) => ({
      updateOne: {
        filter: { _id: episodeId(tenant, episode) },
        update: { $setOnInsert: { ...episode, tenant, expiresAt } },
        upsert: true,
      },
    }));
    await rows.alerts.bulkWrite(writes, { ordered: false });
  },
  async end(tenant: string, episodes: readonly AlertEpisode[]): Promise<void> {
    const writes = episodes.map((episode) => ({
      updateOne: {
        filter: { _id: episodeId(tenant, episode) },
        update: { $set: { endedAt: episode.endedAt ?? episode.startedAt } },
      },
    }));
    if (writes.length > 0) await rows.alerts.bulkWrite(writes, { ordered: false });
  },
  /** Clears `noteDue` for the episodes of a ticket. */
  async noted(tenant: string, no: string): Promise<void> {
    await rows.alerts.updateMany({ tenant, no, noteDue: true }, { $unset: { noteDue: '' } });
  },
  count: async (tenant: string, no: string): Promise<{ total: number; firing: number }> => ({
    total: await rows.alerts.countDocuments({ tenant, no }),
    firing: await rows.alerts.countDocuments({ tenant, no, ...firing }),
  }),
});
