/** An old and a new system after switchover, with reverse replication between them. */

import type { ReverseSpec } from '@perennial/domain/delivery/migration/back/mapper';
import type { ColumnPlan, VerifyLevel } from '@perennial/domain/delivery/migration/plan/rules';
import type pg from 'pg';
import type { SourcePort } from '../../ports.ts';
import { introspect } from '../../postgres/introspect.ts';
import { postgresSource } from '../../postgres/source.ts';
import type { CapturedTable, ChangeSource } from '../ports.ts';
import { createLaterWrites } from '../reverse/later-writes.ts';
import { type OldSystem, openOldSystem } from '../reverse/old-system.ts';
import { openReverseTable } from '../reverse/open-reverse-table.ts';
import { type ReplicateBack, replicateBack } from '../reverse/replicate-back.ts';
import type { ReverseTable } from '../reverse/reverse-table.ts';
import { followedOf } from '../reverse/touched.ts';
import { verifyBack } from '../reverse/verify-back.ts';
import type { WriteSession } from '../reverse/write-session.ts';
import type { Dialect } from '../rows-by-key.ts';
import { postgresTriggers } from '../source/postgres-triggers.ts';
import { shapesOf } from '../target-rows.ts';

/** The new system's database. */
export type NewWorld = { target: pg.Client; urls: { target: string } };

export type Legacy = {
  run: (sql: string) => Promise<(string | null)[][]>;
  writer: () => Promise<WriteSession>;
  source: SourcePort;
  dialect?: (tables: readonly CapturedTable[]) => Promise<Dialect>;
  stop: () => Promise<void>;
};

export const plainColumns = (...names: string[]): ColumnPlan[] =>
  names.map((name) => ({ to: name, value: { from: name } }));

type Over = Partial<Omit<ReplicateBack, 'changes'>> & { changes?: (changes: ChangeSource) => ChangeSource };

/** One run, begun when the new system was opened. */
export class WayBack {
  readonly run: string;
  readonly tables: readonly ReverseTable[];
  readonly #world: NewWorld;
  readonly #legacy: Legacy;

  private constructor(world: NewWorld, legacy: Legacy, run: string, tables: readonly ReverseTable[]) {
    this.#world = world;
    this.#legacy = legacy;
    this.run = run;
    this.tables = tables;
  }

  static async begin(
    world: NewWorld,
    legacy: Legacy,
    run: string,
    specs: readonly Omit<ReverseSpec, 'source' | 'targets'>[],
  ): Promise<WayBack> {
    await createLaterWrites(world.target);
    const old = await legacy.source.introspect();
    const { tables: targets } = await introspect(world.target, 'public');
    const tables: ReverseTable[] = [];
    const shapes = await shapesOf(
      world.target,
      'public',
      targets.map(({ name }) => name),
    );
    for (const spec of specs) {
      const source = old.tables.find(({ name }) => name === spec.table.from);
      if (source === undefined) throw new Error(`there is no ${spec.table.from}`);
      tables.push(openReverseTable(shapes, { ...spec, source, targets }));
    }
    const way = new WayBack(world, legacy, run, tables);
    const changes = await way.changes();
    await changes.begin();
    await changes.close();
    return way;
  }

  changes(): Promise<ChangeSource> {
    return postgresTriggers({
      connectionString: this.#world.urls.target,
      tables: followedOf(this.tables),
      name: this.run.toLowerCase().replaceAll('-', '_'),
    });
  }

  #dialect(): Promise<Dialect> | undefined {
    return this.#legacy.dialect?.(this.tables.map(({ spec }) => spec));
  }

  async old(): Promise<OldSystem> {
    return openOldSystem(await this.#legacy.writer(), this.run);
  }

  /** Replicates as a freshly started worker would. */
  async carry({ changes: wrap = (changes) => changes, ...over }: Over = {}): Promise<number> {
    const changes = await this.changes();
    const old = over.old ?? (await this.old());
    const dialect = await this.#dialect();
    try {
      return await replicateBack({
        run: this.run,
        source: this.#legacy.source,
        ledger: this.#world.target,
        schema: 'public',
        old,
        tables: this.tables,
        listed: [],
        signal: new AbortController().signal,
        limit: 20,
        ...(dialect === undefined ? {} : { dialect }),
        ...over,
        changes: wrap(changes),
      });
    } finally {
      await changes.close();
      if (over.old === undefined) await old.close();
    }
  }

  /** Describes the failed checks; empty if both sides are equal. */
  async faults(level: VerifyLevel = 'L2'): Promise<string[]> {
    const fresh = await postgresSource({ connectionString: this.#world.urls.target });
    const dialect = await this.#dialect();
    try {
      const results = await verifyBack({
        run: this.run,
        source: this.#legacy.source,
        ledger: this.#world.target,
        schema: 'public',
        tables: this.tables,
        fresh,
        level,
        signal: new AbortController().signal,
        ...(dialect === undefined ? {} : { dialect }),
      });
      return results.flatMap(({ table, verdict, evidence }) =>
        verdict === 'passed' ? [] : [`${table}: ${evidence}`],
      );
    } finally {
      await fresh.close();
    }
  }

  async end(): Promise<void> {
    await (await this.changes()).end();
    await (await this.old()).end();
  }
}
