/**
 * Compares a source with the target by the target's key, for tables whose rows no source key identifies: merged rows
 * and query results. A target row is right if it equals one of the source rows with its key.
 */

import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { msg } from '@perennial/messages/message';
import { loadHash } from '../checksum/bucket-sums.ts';
import type { WantedRow } from '../delta/map-changes.ts';
import { collisionRule, type HeldRow } from '../delta/quarantine.ts';
import { totalsOf } from '../ledger/totals.ts';
import { StoppedByRule } from '../load/map-chunk.ts';
import { ownRows } from '../mapping/ownership.ts';
import { copyOut } from '../postgres/copy-text/copy-out.ts';
import { encodeLine } from '../postgres/copy-text/encode.ts';
import { identList, qualified } from '../postgres/identifier.ts';
import { correctionsOf } from '../quarantine/corrections.ts';
import { type HeldRowRead, refusedRows } from '../quarantine/refused-rows.ts';
import { settledRows } from '../quarantine/settled-rows.ts';
import type { VerifyTable } from './verify-table.ts';

export type CompareGroups = Omit<VerifyTable, 'level'>;

export type GroupDifferences = {
  sourceRows: number;
  /** Source rows whose values differ from the target row with their key. */
  conflicting: number;
  /** The source rows of each key whose target row is missing or equals none of them. */
  groups: [WantedRow, ...WantedRow[]][];
  /** Keys that only the target has, as COPY text. */
  surplus: string[];
  /** Rows that belong in the quarantine and are not there. */
  rejected: Omit<HeldRow, 'key'>[];
  /** Quarantined rows that the source no longer has. */
  vanished: HeldRowRead[];
};

const keyIn = (line: string, { writes: [main] }: CompareGroups): string =>
  line.split('\t', main.upsertKey.length).join('\t');

const targetHashes = async (job: CompareGroups, where: string): Promise<Map<string, bigint>> => {
  const [{ table, columns }] = job.writes;
  const hash = await loadHash();
  const found = new Map<string, bigint>();
  const query = `SELECT ${identList(columns)} FROM ${qualified(job.schema, table)} t WHERE ${where}`;
  for await (const { bytes, ends } of copyOut(job.target, query, job.signal))
    for (const [i, end] of ends.entries()) {
      const line = bytes.toString('utf8', ends[i - 1] ?? 0, end - 1);
      found.set(keyIn(line, job), hash.h64(line));
    }
  return found;
};

export const compareGroups = async (job: CompareGroups): Promise<GroupDifferences> => {
  const { source, spec, mapper, merges, signal } = job;
  const [{ shared, upsertKey }] = job.writes;
  const hash = await loadHash();
  const stored = await targetHashes(job, ownRows(shared));
  const foreign = shared && (await targetHashes(job, `NOT ${ownRows(shared)}`));
  const taken = new Set(foreign?.keys());
  let conflicting = 0;
  const settled = settledRows(await correctionsOf(job), await Array.fromAsync(refusedRows(job)));
  const groups = new Map<string, GroupDifferences['groups'][number]>();
  const rejected: GroupDifferences['rejected'] = [];
  let sourceRows = 0;
  for await (const batch of source.read(spec, {}, signal)) {
    batch.each((read, index) => {
      sourceRows += 1;
      const row = settled.asWritten(read);
      if (row === undefined) return;
      const sent = () => ({ row: batch.row(index), raw: Buffer.from(batch.raw(index)) });
      const outcome = mapper.map(row);
      if (outcome.kind === 'stopped')
        throw new StoppedByRule(spec.table, outcome.rejection.rule, outcome.rejection);
      if (outcome.kind === 'rejected') return void rejected.push({ ...sent(), reasons: outcome.rejections });
      const line = encodeLine(outcome.row).slice(0, -1);
      const key = keyIn(line, job);
      const group = groups.get(key);
      if (!merges && (group || taken.has(key)))
        return void rejected.push({
          ...sent(),
          reasons: [{ rule: collisionRule, ...msg('row.duplicateKey') }],
        });
      const there = stored.get(key) ?? foreign?.get(key);
      const isEqual = there === hash.h64(line);
      if (there !== undefined && !isEqual) conflicting += 1;
      if (taken.has(key)) return;
      if (isEqual) {
        taken.add(key);

        groups.delete(key);
        return;
      }
      const wanted = {
        ...outcome,
        source: key,
        key: outcome.row.slice(0, upsertKey.length).map(String),
        sent: sent(),
      };
      if (group) group.push(wanted);
      else groups.set(key, [wanted]);
    });
    job.beat?.(sourceRows);
  }
  const surplus = [...stored.keys()].filter((key) => !taken.has(key) && !groups.has(key));
  return {
    sourceRows,
    conflicting,
    groups: [...groups.values()],
    surplus,
    rejected,
    vanished: settled.unmet(),
  };
};

export const verifyGroups = async (job: CompareGroups): Promise<CheckResult> => {
  const { sourceRows: rows, groups, surplus, rejected, vanished } = await compareGroups(job);
  const differing = groups.length + surplus.length + rejected.length + vanished.length;
  const read = Number((await totalsOf(job.target, job.run, [job.name]))[0]?.read);
  const verdict = differing === 0 && rows === read ? 'passed' : 'failed';
  return {
    level: 'L1',
    id: 'source',
    verdict,
    ...evidenceOf('mapping.groupsCompared', { rows, read, differing }),
  };
};
