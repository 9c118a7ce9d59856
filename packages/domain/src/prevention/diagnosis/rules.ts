/** Self-diagnosis: a customer runs the automated checks of one module against their own site. */
import type { CheckKind, FaultClass } from '../../desk/ticket/rules.ts';

export const symptoms = [
  'unreachable',
  'slow',
  'error',
  'data',
  'interface',
  'access',
  'printing',
  'other',
] as const;
export type Symptom = (typeof symptoms)[number];

export const diagnosisLimits = {
  /** Diagnoses of one module at one site share the run that is this recent, or still running. */
  shareMs: 2 * 60_000,
  /** A run that takes longer is inconclusive. */
  timeoutMs: 3 * 60_000,
  runsPerSiteHour: 12,
  perUserHour: 30,
  /** Unless it is the evidence of a ticket. */
  keepDays: 90,
} as const;

export const findingResults = ['pass', 'fail', 'inconclusive'] as const;

export type Finding = {
  /** A monitor that is up is a finding only for the symptom `slow`. */
  source: 'check' | 'monitor' | 'collector';
  /** What was measured, for every reader. */
  summary?: Record<'en' | 'zh-CN', string>;
  id: string;
  /** Of a monitor: its name, the ticket that its outage has already, and whether it watches an interface. */
  monitor?: { name: string; ticket?: string | undefined; isInterface: boolean };
  kind: CheckKind;
  result: (typeof findingResults)[number];
  /** For staff only: it may hold URLs, hosts and query results. */
  evidence?: string;
};

/** One execution of the checks. `id` is also that of its workflow. */
export type CheckRun = { tenant: string; id: string; site: string; module: string };

/** `failed`: the checks could not be started or did not end, and why. For staff only. */
export type RunResult = { findings: Finding[]; failed?: string };

export type Diagnosis = {
  tenant: string;
  customer: string;
  id: string;
  by: string;
  at: number;
  site: string;
  module: string;
  symptom: Symptom;
  note?: string | undefined;
  /** Absent for a module without checks. */
  run?: { id: string; at: number };
  /** Absent at a site without collectors. */
  collectorRun?: string;
  /** Absent while the checks run. */
  result?: RunResult;
  /** The inbound message that asked for a ticket. */
  inbound?: string;
  ticket?: string;
};

export const verdicts = ['fault', 'no-fault', 'inconclusive'] as const;
export type Verdict = (typeof verdicts)[number];

/** `no-fault` needs at least one check, and every check to have passed. */
export const verdictOf = ({ findings, failed }: RunResult): Verdict => {
  if (findings.some(({ result }) => result === 'fail')) return 'fault';
  const allPassed = findings.length > 0 && findings.every(({ result }) => result === 'pass');
  return allPassed && failed === undefined ? 'no-fault' : 'inconclusive';
};

const bySymptom: Partial<Record<Symptom, FaultClass>> = {
  unreachable: 'configuration',
  error: 'code',
  data: 'data',
  interface: 'interface',
  access: 'configuration',
  printing: 'configuration',
};

/** A hint for triage. A failed check of data or regression says more than the symptom does. */
export const suggestedClass = (symptom: Symptom, run: RunResult): FaultClass | undefined => {
  // A lock or a full disk suggests no class of defect.
  const findings = run.findings.filter(({ source }) => source !== 'collector');
  const failed = findings.filter(({ result }) => result === 'fail').map(({ kind }) => kind);
  if (failed.includes('data')) return 'data';
  if (failed.length > 0 && findings.every(({ result, monitor }) => result !== 'fail' || monitor?.isInterface))
    return 'interface';
  if (failed.includes('regression')) return 'code';
  return bySymptom[symptom] ?? (failed.length > 0 ? 'code' : undefined);
};
