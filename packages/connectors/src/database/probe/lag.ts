import type pg from 'pg';
import type { SourcePort } from '../ports.ts';
import { textRows } from '../postgres/session.ts';

const ofStandbys =
  'SELECT coalesce(max(extract(epoch FROM replay_lag)), 0) * 1000 FROM pg_catalog.pg_stat_replication';

/**
 * In ms, the larger of two: how far standbys of the target are behind what is written, and how far a source that is a
 * replica itself is behind its primary, whose changes wait for whoever reads there.
 */
export const lagOf = async (target: pg.Client, source: Pick<SourcePort, 'server'>): Promise<number> => {
  const [standbys] = await textRows(target, ofStandbys);
  return Math.max(Number(standbys?.[0] ?? 0), (await source.server?.lagMs()) ?? 0);
};
