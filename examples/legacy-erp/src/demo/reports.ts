/** The report of a run as the files that are signed and filed. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as rest } from 'node:timers/promises';
import { z } from 'zod';
import { Refused, type Session, signIn } from './http.ts';
import type { Ready } from './stack.ts';

const written = z.looseObject({ document: z.looseObject({ sealedAt: z.string().optional() }) });
const patienceMs = 60_000;

/** The run has ended a moment before its report is sealed. */
const sealed = async ({ call }: Session, no: string): Promise<void> => {
  for (const until = Date.now() + patienceMs; Date.now() < until; await rest(250)) {
    const { document } = await call('GET', `/v1/migrations/${no}/report`, written);
    if (document.sealedAt !== undefined) return;
  }
  throw new Error(`the report of ${no} was not sealed within a minute`);
};

const proof = z.looseObject({
  verdict: z.string(),
  results: z.array(z.unknown()),
  differences: z.array(z.looseObject({ path: z.string() })),
  faults: z.array(z.string()),
});

const save = async (ready: Ready, { token }: Session, file: string, query: string): Promise<string> => {
  const response = await fetch(`${ready.reporting}/exports/migration.${query}`, {
    headers: { Authorization: `Bearer ${token}` },
  });
  if (!response.ok) throw new Refused(response.status, await response.text());
  await writeFile(file, new Uint8Array(await response.arrayBuffer()));
  return file;
};

export type Proven = { checks: number; differing: string[] };
export type Saved = Proven & { report: string; documents: string[] };

const sessionFor = async ({ intake, people }: Ready): Promise<Session> => {
  if (people.engineer === undefined) throw new Error('the demo has no engineer');
  return signIn(intake, people.engineer);
};

const prove = async (session: Session, no: string): Promise<Proven> => {
  await sealed(session, no);
  const { verdict, results, differences, faults } = await session.call(
    'POST',
    `/v1/migrations/${no}/prove`,
    proof,
    {},
  );
  return {
    checks: results.length,
    differing: [
      ...differences.map((one) => JSON.stringify(one)),
      ...faults,
      ...(verdict === 'passed' ? [] : [`the proof is ${verdict}`]),
    ],
  };
};

/** Whether the numbers of a run that has ended can be made again. */
export const proveRun = async (ready: Ready, no: string): Promise<Proven> =>
  prove(await sessionFor(ready), no);

/** The report as it was sealed (JSON), as documents in both languages, and whether its numbers can be made again. */
export const saveReports = async (ready: Ready, no: string, folder: string): Promise<Saved> => {
  const session = await sessionFor(ready);
  const proven = await prove(session, no);
  const documents: string[] = [];
  for (const lang of ['zh-CN', 'en'])
    for (const format of ['pdf', 'html']) {
      const file = join(folder, `${no}-report.${lang}.${format}`);
      documents.push(await save(ready, session, file, `${format}?run=${no}&lang=${lang}`));
    }
  const report = await save(ready, session, join(folder, `${no}-report.json`), `json?run=${no}`);
  return { ...proven, report, documents };
};
