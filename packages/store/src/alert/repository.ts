import type { StoreContext } from '../core/context.ts';
import type { AlertEpisode, AlertRepository } from './port.ts';

const retentionMs = 400 * 86_400_000;

const keyOf = (tenant: string, { site, fingerprint, startedAt }: AlertEpisode): string =>
  `${tenant}/${site}/${fingerprint}/${startedAt}`;

const firing = { endedAt: { $exists: false } };

export const alertRepository = ({ rows }: Pick<StoreContext, 'rows'>): AlertRepository => ({
  find: (tenant, { site, fingerprints, since }) =>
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
  tickets: (tenant, site, fingerprints) =>
    rows.tickets
      .find({ tenant, site, fingerprint: { $in: fingerprints } })
      .project<{ no: string; fingerprint: string }>({ _id: 0, no: '$record.no', fingerprint: 1 })
      .sort({ number: -1 })
      .toArray(),
  async add(tenant, episodes) {
    const [latest] = episodes.toSorted((a, b) => b.startedAt - a.startedAt);
    if (!latest) return;
    const { site, startedAt } = latest;
    const fingerprint = { $in: episodes.map((one) => one.fingerprint) };
    const _id = { $nin: episodes.map((one) => keyOf(tenant, one)) };
    const earlier = { tenant, site, fingerprint, _id, startedAt: { $lt: startedAt }, ...firing };
    await rows.alerts.updateMany(earlier, { $set: { endedAt: startedAt } });
    const expiresAt = new Date(Date.now() + retentionMs);
    const writes = episodes.map((episode) => ({
      updateOne: {
        filter: { _id: keyOf(tenant, episode) },
        update: { $setOnInsert: { ...episode, tenant, expiresAt } },
        upsert: true,
      },
    }));
    await rows.alerts.bulkWrite(writes, { ordered: false });
  },
  async end(tenant, episodes) {
    const writes = episodes.map((episode) => ({
      updateOne: {
        filter: { _id: keyOf(tenant, episode) },
        update: { $set: { endedAt: episode.endedAt ?? episode.startedAt } },
      },
    }));
    if (writes.length > 0) await rows.alerts.bulkWrite(writes, { ordered: false });
  },
  async noted(tenant, no) {
    await rows.alerts.updateMany({ tenant, no, noteDue: true }, { $unset: { noteDue: '' } });
  },
  count: async (tenant, no) => ({
    total: await rows.alerts.countDocuments({ tenant, no }),
    firing: await rows.alerts.countDocuments({ tenant, no, ...firing }),
  }),
});
