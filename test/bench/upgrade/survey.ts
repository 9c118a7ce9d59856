/** All requests of a survey, at a site with 2,000 tables and 20,000 files. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startErpDatabase } from '@perennial/connectors/testing/erp-databases';
import { localShell } from '@perennial/connectors/upgrade/shell/local';
import { answerSurvey } from '@perennial/connectors/upgrade/survey/answer';
import { databaseEngines } from '@perennial/domain/delivery/site-data/rules';
import type { SurveyRequest } from '@perennial/domain/delivery/site-survey/schema';
import { resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';

const tables = 2_000;
const columns = Array.from({ length: 18 }, (_, i) => `c${i} varchar(40)`).join(', ');
const schema = Array.from(
  { length: tables },
  (_, i) => `CREATE TABLE t${i} (id int PRIMARY KEY, code int UNIQUE, ${columns});`,
);

const requests: SurveyRequest[] = [
  { part: 'host', folders: ['upload'] },
  { part: 'server' },
  { part: 'writers', databases: ['erp'] },
  { part: 'objects', database: 'erp' },
];

const secondsOf = async (url: string, folder: string): Promise<number> => {
  const journal = { shell: localShell(), folder, env: {}, secrets: [] };
  const site = { journal, database: async () => ({ url, trusted: true, allow: [] }) };
  const began = performance.now();
  let found = 0;
  for (const request of requests)
    found += (await answerSurvey(site, request, AbortSignal.timeout(120_000))).items.length;
  if (found < 3 * tables) throw new Error(`The survey found only ${found} items`);
  return (performance.now() - began) / 1_000;
};

export const survey: Part<unknown> = async (_, reps) => {
  const results = [];
  for (const engine of databaseEngines) {
    const { url, sql, stop } = await startErpDatabase[engine]();
    const folder = mkdtempSync(join(tmpdir(), 'perennial-survey-'));
    try {
      execFileSync('bash', ['-ec', 'mkdir upload; touch upload/{1..20000}'], { cwd: folder });
      sql(schema.join('\n'));
      const runs: number[] = [];
      for (let rep = 0; rep < reps; rep += 1) runs.push(await secondsOf(url, folder));
      results.push(resultOf(`survey_${engine}`, runs, 's', { op: '<=', target: 30 }));
    } finally {
      rmSync(folder, { recursive: true });
      await stop();
    }
  }
  return results;
};
