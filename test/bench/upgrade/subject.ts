import { chosen, type Measured, runParts, type Say } from '../part.ts';
import { backups } from './backup.ts';
import { collector } from './collector.ts';
import { comparison } from './comparison.ts';
import { pack } from './pack.ts';
import { rollout } from './rollout.ts';
import { survey } from './survey.ts';
import { windowCloses } from './windows.ts';
import { startWorld } from './world.ts';

export const upgradeCases = (sites: number, rows = 0) => ({
  rollout: rollout(sites),
  windows: windowCloses(Math.min(50, sites)),
  backup: backups(rows),
  collector,
  survey,
  pack,
  comparison: comparison(rows),
});

/** All figures of upgrades, on a private server. */
export const upgrade = async (
  reps: number,
  say: Say,
  { sites, rows, cases }: { sites: number; rows: number; cases: string[] },
): Promise<Measured> => {
  const world = await startWorld();
  try {
    return await runParts(chosen(upgradeCases(sites, rows), cases), world, reps, say);
  } finally {
    await world.stop();
  }
};
