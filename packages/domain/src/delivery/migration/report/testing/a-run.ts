/** Report inputs of a small, successful run. Tests vary one at a time. */
import type { ApprovalRecord } from '../../../../platform/approval/rules.ts';
import type { JsonValue, ReadEvent } from '../../../../platform/audit/rules.ts';
import { planHash } from '../../plan/hash.ts';
import type { Plan } from '../../plan/rules.ts';
import type { MigrationEventKind } from '../../run/rules.ts';
import { aPlan } from '../../testing/a-migration.ts';
import { composeReport, type ReportSources } from '../compose.ts';
import type { Measured, MigrationReport } from '../rules.ts';

export const began = Date.parse('2026-01-05T09:00:00+08:00');
const minute = 60_000;
export const after = (minutes: number): number => began + minutes * minute;

type Said = { by?: string; reason?: string; data?: { [key: string]: JsonValue } };

/** An event as it is read from the trail, `minutes` after the run was opened. */
export const event = (
  minutes: number,
  kind: MigrationEventKind,
  { by, reason, data }: Said = {},
): ReadEvent => ({
  v: 1,
  tenant: 'north',
  customer: 'acme',
  stream: 'migration/M-1001',
  seq: 1,
  prev: '',
  at: new Date(after(minutes)).toISOString(),
  actor: by === undefined ? { id: 'system', kind: 'system' } : { id: by, kind: 'person' },
  action: `migration.${kind}`,
  ...(reason === undefined ? {} : { reason }),
  record: { type: 'migration', id: 'M-1001', rev: 1, hash: '' },
  changes: data === undefined ? [] : [{ path: '/events/1', old: null, new: data }],
  cause: {},
});

export const requiringPlan = (): Plan => ({
  ...aPlan(),
  requirements: [
    {
      id: 'items',
      title: { zh: '物料完整', en: 'All items are there' },
      tables: ['items'],
      invariants: ['balance'],
    },
    { id: 'trained', title: { zh: '人员已培训', en: 'People know how' } },
  ],
  verify: {
    level: 'L2',
    invariants: [{ id: 'balance', title: { zh: '相符', en: 'Balanced' }, target: 'SELECT 1' }],
  },
});

const phase = (minutes: number, name: string): ReadEvent =>
  event(minutes, 'phase-entered', { data: { phase: name } });

export const wellRun = (plan: Plan = requiringPlan()): ReadEvent[] => [
  event(0, 'opened', { by: 'ann', data: { planHash: planHash(plan), planVersion: 1, site: plan.site } }),
  event(1, 'started', { by: 'ann' }),
  phase(1, 'requirements'),
  phase(2, 'profile'),
  phase(4, 'rehearsal'),
  event(9, 'rehearsed', { data: { number: 1, rows: 90, verdict: 'passed', ms: 5 * minute } }),
  phase(9, 'approval'),
  event(9, 'approval-requested', {
    data: { approval: 'M-1001.load.1', gate: 'load', attempt: 1, policy: 'change' },
  }),
  event(20, 'approval-decided', { data: { approval: 'M-1001.load.1', gate: 'load', outcome: 'approved' } }),
  event(21, 'approval-decided', { data: { approval: 'M-1001.load.1', gate: 'load', outcome: 'executing' } }),
  phase(21, 'load'),
  event(25, 'paused', { by: 'lei', reason: 'nightly close' }),
  event(35, 'resumed', { by: 'lei' }),
  phase(101, 'cut-over'),
  event(101, 'cutover-called', { by: 'lei', data: { attempt: 1, freezeAt: after(101) } }),
  event(102, 'frozen', { data: { attempt: 1, deadlineAt: after(200) } }),
  event(103, 'flipped', { data: { attempt: 1 } }),
  event(104, 'cut-over', { data: { attempt: 1, downtimeMs: 2_200 } }),
  phase(104, 'hypercare'),
  event(120, 'closed'),
];

const passed = (level: 'L0' | 'L1' | 'L3', id: string, evidence: string) =>
  ({ level, id, verdict: 'passed', evidence }) as const;

export const someMeasured = (): Measured[] => [
  {
    load: 'load',
    part: 'invariants',
    table: '',
    at: after(50),
    checks: [passed('L3', 'balance', 'no row breaks it')],
  },
  {
    load: 'load',
    part: 'table',
    table: 'items',
    at: after(50),
    checks: [
      passed('L0', 'counts', 'read 100 = written 98 + held back 1 + merged 1; the target has 98'),
      passed('L1', 'checksum', '64 checksums over 98 rows of item agree'),
    ],
    rows: { read: 100, written: 98, quarantined: 1, merged: 1 },
    held: [{ rule: 'name.none', state: 'waived', rows: 1, why: 'stays in the archive', by: 'lei' }],
    rules: [
      { rule: 'name.none', column: 'name', fixed: 0, warned: 0, rejected: 1 },
      { rule: 'trim', column: 'name', fixed: 12, warned: 0, rejected: 0 },
      { rule: 'old', column: '', fixed: 0, warned: 3, rejected: 0 },
    ],
  },
  {
    load: 'rehearsal-1',
    part: 'table',
    table: 'items',
    at: after(8),
    checks: [passed('L0', 'counts', 'fine')],
    rows: { read: 90, written: 90, quarantined: 0, merged: 0 },
    rules: [{ rule: 'trim', column: 'name', fixed: 11, warned: 0, rejected: 0 }],
  },
  {
    load: 'source',
    part: 'profile',
    table: 'items',
    at: after(3),
    checks: [],
    profile: {
      rows: 100,
      rejected: 1,
      repeatedKeys: 1,
      orphans: 4,
      columns: [
        {
          column: 'fid',
          type: 'bigint',
          nulls: 0,
          empty: 0,
          longest: 4,
          range: [1, 2_000],
          undecodable: 0,
          control: 0,
        },
        { column: 'fname', type: 'varchar(40)', nulls: 7, empty: 2, longest: 38, undecodable: 3, control: 0 },
      ],
    },
  },
];

export const signedLoad = (): ApprovalRecord => ({
  tenant: 'north',
  customer: 'acme',
  no: 'M-1001.load.1',
  subject: { type: 'migration', id: 'M-1001' },
  gate: 'load',
  attempt: 1,
  title: 'acme',
  statement: { 'zh-CN': '同意', 'en': 'I agree' },
  record: { type: 'migration-plan', id: 'M-1001', version: 1, hash: 'a'.repeat(64) },
  policy: { id: 'change', version: 1, seats: [{ role: 'qa', count: 1 }], meaning: 'approved' },
  author: { id: 'ann', name: 'Ann' },
  state: 'executing',
  signatures: [
    {
      id: 's-1',
      by: { id: 'qiu', name: '邱敏' },
      role: 'qa',
      purpose: 'approve',
      meaning: 'approved',
      verdict: 'approve',
      authentication: 'password+totp',
      at: after(20),
    },
  ],
  delegations: [],
  missing: [],
  openedAt: after(9),
  updatedAt: after(21),
  seq: 3,
  rev: 3,
  workflow: { id: 'approval/north/M-1001.load.1' },
});

export const someSources = (over: Partial<ReportSources> = {}): ReportSources => {
  const plan = requiringPlan();
  return {
    run: { no: 'M-1001', customer: 'acme', author: { id: 'ann', name: 'Ann' } },
    events: wellRun(plan),
    plans: new Map([[planHash(plan), plan]]),
    approvals: [signedLoad()],
    measured: someMeasured(),
    issues: [],
    ...over,
  };
};

export const aReport = (over: Partial<ReportSources> = {}): MigrationReport =>
  composeReport(someSources(over), after(500));
