/** Compares the store with Temporal, repairs what either side can tell the other, and lists the rest. Safe to repeat. */
import { askedReports, openRecords, raiseCounters } from '@perennial/store/backup/survey';
import type { NumberKind } from '@perennial/store/ticket/number';
import { parseWorkflowId } from '@perennial/temporal/ids';
import { compare, type Subject } from './compare.ts';
import { compareReport, reportWorkflowId } from './compare-report.ts';
import { compareSite } from './compare-site.ts';
import type { Note, Outcome, Reconciling } from './context.ts';
import { kinds } from './kinds.ts';

export type Finding = { workflowId: string; detail: string };
export type Reconciled = Record<Outcome, Finding[]> & { dryRun: boolean; compared: number };

type Compare = (context: Reconciling, subject: Subject, note: Note) => Promise<void>;

/** Parents first: a restarted approval reports to its ticket's workflow. */
const comparers: Record<string, Compare> = {
  'ticket': (context, subject, note) => compare(context, kinds.ticket, subject, note),
  'migration': (context, subject, note) => compare(context, kinds.migration, subject, note),
  'upgrade': (context, subject, note) => compare(context, kinds.upgrade, subject, note),
  'site-upgrade': compareSite,
  'approval': (context, subject, note) => compare(context, kinds.approval, subject, note),
};
const atOnce = 8;

type Listed = Subject & { kind: string };

const listSubjects = async (
  { store, client }: Reconciling,
  uri: string,
  only?: string,
): Promise<Listed[]> => {
  const parked = new Set((await store.starts.parked(100_000)).map(({ workflowId }) => workflowId));
  const subjects = new Map<string, Listed>();
  const add = (workflowId: string, closed: boolean): void => {
    const id = parseWorkflowId(workflowId);
    if (!id || (only !== undefined && id.tenant !== only)) return;
    const allClosed = closed && subjects.get(workflowId)?.closed !== false;
    subjects.set(workflowId, { ...id, workflowId, closed: allClosed, parked: parked.has(workflowId) });
  };
  for (const { kind, tenant, no } of await openRecords(uri)) add(`${kind}/${tenant}/${no}`, false);
  const types = Object.keys(comparers).map((type) => `'${type}'`);
  const listing = { namespace: client.options.namespace, query: `WorkflowType IN (${types.join(', ')})` };
  // Not `client.workflow.list`, which decrypts every memo and fails as a whole on one missing key.
  for (let nextPageToken: Uint8Array | undefined; nextPageToken?.length !== 0; ) {
    const page = await client.workflowService.listWorkflowExecutions({ ...listing, nextPageToken });
    for (const { execution, closeTime } of page.executions)
      add(execution?.workflowId ?? '', Boolean(closeTime));
    nextPageToken = page.nextPageToken;
  }
  return [...subjects.values()];
};

const highestNumbers = (
  subjects: Listed[],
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
  const subjects = await listSubjects(context, uri, tenant);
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
  for (const [kind, compareOne] of Object.entries(comparers)) {
    const queue = subjects.filter((subject) => subject.kind === kind).values();
    const work = async (): Promise<void> => {
      for (const subject of queue)
        await check(subject.workflowId, (note) => compareOne(context, subject, note));
    };
    await Promise.all(Array.from({ length: atOnce }, work));
  }
  // After their approvals, which the report's workflow would otherwise start anew.
  for (const report of await askedReports(uri))
    if (tenant === undefined || report.tenant === tenant)
      await check(reportWorkflowId(report), (note) => compareReport(context, report, note));
  for (const findings of [result.recovered, result.restarted, result.unresolved])
    findings.sort((a, b) => a.workflowId.localeCompare(b.workflowId, 'en', { numeric: true }));
  return result;
};
