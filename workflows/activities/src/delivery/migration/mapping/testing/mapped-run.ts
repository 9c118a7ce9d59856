/** Runs written plans step by step. */
import { readFileSync } from 'node:fs';
import { parsePlan } from '@perennial/domain/delivery/migration/plan/read';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { type Database, draftedRun } from '../../testing/target-world.ts';

export const caseFile = (name: string): string =>
  readFileSync(new URL(`cases/${name}`, import.meta.url), 'utf8');

export const planOf = (text: string): Plan => {
  const read = parsePlan(text);
  if ('faults' in read) throw new Error(JSON.stringify(read.faults));
  return read.plan;
};

/** A plan with a cutover around `mapping`, which is YAML. */
export const planText = (mapping: string): string => `
version: 2
name: mapped
site: acme-shanghai
source: { kind: postgres, connection: env:OLD }
target: { kind: postgres, connection: env:NEW }
approvals: { load: change, goNoGo: change }
cutover: { checklist: [], freezeMs: 1h, smoke: [{ id: up, sql: SELECT 1 }] }
chunk: { rows: 2 }
${/^verify:/m.test(mapping) ? '' : 'verify: { level: L2 }'}
${mapping}`;

/** Without `text`, the plan is the unedited draft. */
export const mappedRun = async (from: Pick<Database, 'kind' | 'url'>, to: Database, text?: string) => {
  const run = await draftedRun(from, to, 'public', text);
  const { jobs, of, job } = run.asking;
  return Object.assign(run, {
    /** Everything up to the go/no-go. */
    toGo: async (): Promise<string[]> => {
      const errors = await run.step('probe');
      if (errors.length > 0) return errors;
      return [
        ...(await run.step('profile')),
        ...(await run.rehearse()),
        ...(await run.load()),
        ...(await run.step('compareAll')),
      ];
    },
    /** The checks of `migrate prove --deep` that have not passed. */
    disproofs: async (inService = false): Promise<string[]> => {
      const { results } = await jobs.prove(
        { ...of, deep: true, ...(inService && { inService: { ended: false } }) },
        job,
      );
      return results
        .filter(({ verdict }) => verdict !== 'passed')
        .map(({ id, evidence }) => `${id}: ${evidence}`);
    },
  });
};
