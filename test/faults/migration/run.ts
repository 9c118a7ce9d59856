/** An old ERP moves to the new one while whoever it stands on is killed; answers what became of its rows. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cancelDelivery, enterDelivery } from '@perennial/legacy-erp/demo/later-delivery';
import { demoPlan } from '@perennial/legacy-erp/demo/plan';
import { proveRun } from '@perennial/legacy-erp/demo/reports';
import { migrate } from '@perennial/legacy-erp/demo/run';
import { openWorld } from '@perennial/legacy-erp/demo/world';
import type { LegacyOptions } from '@perennial/legacy-erp/legacy';
import { compareHistory } from './compare-history.ts';
import { killAll, type Victim } from './killer.ts';
import { type Again, compareWithIdeal, type Difference, readAgain } from './measure.ts';

/** Lanes under way at once: the slots of the copy worker. */
export const lanes = 4;

export type Faulted = Difference & {
  seed: number;
  killed: Victim[];
  outcome: string | undefined;
  again: Again;
  /**
   * Numbers of the report that come out otherwise when they are measured again, checksums, ledger and audit trail among
   * them; and where the workflows say something else than store and ledger.
   */
  differing: string[];
};

export const migrateUnderKills = async (
  { rows, kills, seed, minutes }: { rows: number; kills: number; seed: number; minutes: number },
  say: (text: string) => void,
): Promise<Faulted> => {
  const legacy: LegacyOptions = { rows, seed: 7, flavour: 'postgres', faults: 'none' };
  const dir = mkdtempSync(join(tmpdir(), 'migration-faults-'));
  const closing: (() => Promise<unknown>)[] = [];
  const over = new AbortController();
  let killing: Promise<Victim[]> | undefined;
  try {
    const settings = { MIGRATION_HEARTBEAT_MS: '5000' };
    const world = await openWorld({ legacy, dir, settings }, closing);
    const { text, checklist, tables } = await demoPlan(legacy.flavour, 0);
    const load = { tables, rows: Object.values(world.key.rows).reduce((sum, n) => sum + n, 0) };
    const told = (line: string): void => {
      say(line);
      if (!killing && line.includes('created with plan'))
        killing = killAll(world, { dir, load, seed, kills, over: over.signal }, say);
    };
    const run = await migrate(
      world.stack.ready,
      text,
      checklist,
      { say: told, until: Date.now() + minutes * 60_000 },
      {
        work: async () => {
          // Users reach the new system again before they work in it.
          await killing;
          await enterDelivery(world.urls.erp);
        },
        carried: () => cancelDelivery(world.urls.erp),
        goesBack: false,
      },
    );
    const { differing } = await proveRun(world.stack.ready, run.no);
    differing.push(...(await compareHistory(dir, run.no, world.urls.erp)));
    const again = await readAgain(world.urls.erp);
    const difference = await compareWithIdeal(world.servers.old.url, world.urls.erp, legacy);
    return { ...difference, seed, killed: (await killing) ?? [], outcome: run.outcome, again, differing };
  } finally {
    over.abort();
    await killing?.catch(() => undefined);
    for (const close of closing.reverse()) await close();
    rmSync(dir, { recursive: true, force: true });
  }
};
