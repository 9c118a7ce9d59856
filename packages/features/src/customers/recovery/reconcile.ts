/** Compares the store with Temporal, repairs what either side can tell the other, and lists the rest. Safe to repeat. */

import type { NumberKind } from '@perennial/store/desk/ticket/number';
import { raiseCounters } from '@perennial/store/platform/backup/survey';
import { watchedKinds } from '@perennial/store/platform/watchdog/port';
import { parseWorkflowId } from '@perennial/temporal/ids';
import type { Subject } from './compare.ts';
import type { Note, Outcome, Reconciling } from './context.ts';
import { diagnose } from './diagnose.ts';
import { repair } from './repair.ts';

export type Finding = { workflowId: string; detail: string };
export type Reconciled = Record<Outcome, Finding[]> & { dryRun: boolean; compared: number };

const atOnce = 8;

const listSubjects = async ({ store, client }: Reconciling, only?: string): Promise<Subject[]> => {
  const subjects = new Map<string, Subject>();
  const add = (workflowId: string, closed: boolean): void => {
    const id = parseWorkflowId(workflowId);
    if (!id || (only !== undefined && id.tenant !== only)) return;
    const allClosed = closed && subjects.get(workflowId)?.closed !== false;
    subjects.set(workflowId, { ...id, workflowId, closed: allClosed });
  };
  for (const kind of watchedKinds)
    for (const workflowId of await store.watchdog.open(kind)) add(workflowId, false);
  const types = watchedKinds.filter((kind) => kind !== 'quarterly-report').map((type) => `'${type}'`);
  const listing = { namespace: client.options.namespace, query: `WorkflowType IN (${types.join(', ')})` };
  // Not `client.workflow.list`, which decrypts every memo and fails as a whole on one missing key.
  for (let nextPageToken: Uint8Array | undefined; nextPageToken?.length !== 0;) {
    const page = await client.workflowService.listWorkflowExecutions({ ...listing, nextPageToken });
    for (const { execution, closeTime } of page.executions)
      add(execution?.workflowId ?? '', Boolean(closeTime));
    nextPageToken = page.nextPageToken;
  }
  return [...subjects.values()];
};

const highestNumbers = (
  subjects: Subject[],
): Iterable<{ tenant: string; kind: NumberKind; number: number }> => {
  const highest = new Map<string, { tenant: string; kind: NumberKind; number: number }>();
  for (const { tenant, kind, no } of subjects) {
    const number = Number(no.slice(2));
    const key = `${tenant}/${kind}`;
    const isNumbered = kind === 'ticket' || kind === 'migration' || kind === 'upgrade';
    if (isNumbered && number > (highest.get(key)?.number ?? 0)) highest.set(key, { tenant, kind, number });
  }
  return highest.values();
};

export const reconcile = async (
  context: Reconciling,
  { uri, tenant }: { uri: string; tenant?: string | undefined },
): Promise<Reconciled> => {
  const { dryRun } = context;
  const subjects = await listSubjects(context, tenant);
  if (!dryRun) await raiseCounters(uri, highestNumbers(subjects));
  const result: Reconciled = {
    dryRun,
    compared: subjects.length,
    recovered: [],
    restarted: [],
    unresolved: [],
  };
  const check = (workflowId: string, work: (note: Note) => Promise<void>): Promise<unknown> => {
    const note: Note = (outcome, detail) => result[outcome].push({ workflowId, detail });
    return work(note).catch((e: unknown) =>
      note('unresolved', `failed to compare: ${e instanceof Error ? e.message : String(e)}`),
    );
  };
  for (const kind of watchedKinds) {
    const queue = subjects.filter((subject) => subject.kind === kind).values();
    const work = async (): Promise<void> => {
      for (const subject of queue)
        await check(subject.workflowId, async (note) =>
          repair(context, subject, subject.closed ? {} : await diagnose(context, subject, () => false), note),
        );
    };
    await Promise.all(Array.from({ length: atOnce }, work));
  }
  for (const findings of [result.recovered, result.restarted, result.unresolved])
    findings.sort((a, b) => a.workflowId.localeCompare(b.workflowId, 'en', { numeric: true }));
  return result;
};
