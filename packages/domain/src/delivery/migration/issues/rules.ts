/** Issues for which a run opens tickets: requirements, blocking findings and overdue phases. */
import type { Phase, Plan } from '../plan/rules.ts';
import type { Blocker, MigrationRecord } from '../run/rules.ts';

export const issueKinds = ['requirement', 'finding', 'late'] as const;
export type IssueKind = (typeof issueKinds)[number];

/** One ticket each. `about` names it within the run and stays the same when it is found again. */
export type RunIssue = {
  kind: IssueKind;
  about: string;
  title: string;
  description: string;
  /** The old system is frozen or about to be. */
  urgent: boolean;
};

/** The same finding in several tables is one issue. A blocker without a finding is identified by its step. */
const aboutOf = ({ finding, step }: Blocker): string => finding ?? step;

/** Tickets are bilingual, because both vendor and customer read them. */
const bothOf = (zh: string, en: string): string => `${zh} / ${en}`;

const command = ({ no }: Pick<MigrationRecord, 'no'>): string => `perennial migrate show ${no}`;

const isCuttingOver = ({ phase }: MigrationRecord): boolean => phase === 'cut-over' || phase === 'smoke';

type Words = readonly [zh: string, en: string];

const phaseNames: Record<Phase, Words> = {
  requirements: ['需求确认', 'Requirements review'],
  profile: ['源库分析', 'Source profiling'],
  rehearsal: ['演练', 'Rehearsal'],
  approval: ['审批', 'Approval'],
  load: ['载入', 'Load'],
  verify: ['验证', 'Verification'],
  reconciliation: ['期初对账', 'Reconciliation'],
  delta: ['增量同步', 'Change capture'],
  'go-no-go': ['割接决策', 'Go/no-go'],
  'cut-over': ['割接', 'Cutover'],
  smoke: ['冒烟测试', 'Smoke test'],
  hypercare: ['护航期', 'Hypercare'],
};

/** By a finding's id; the first match applies. A group captures the plan's name for what was checked. */
const causes: [RegExp, Words][] = [
  [/^L3\.new-ids\.(.+)/, ['引用的记录不存在', 'referenced records are missing']],
  [/^L3\.existing-rows\.(.+)/, ['预置数据核对未通过', 'the check of existing rows did not pass']],
  [/^L3\.(.+)/, ['业务核对未通过', 'a business check did not pass']],
  [/held-back|quarantine/, ['有数据被隔离', 'rows are quarantined']],
  [/^L[0-2]\b/, ['数据比对未通过', 'the data comparison did not pass']],
  [/./, ['检查未通过', 'a check did not pass']],
];
const failedStep: Words = ['步骤执行失败', 'a step failed'];

const blockedTitle = (no: string, phase: Phase, blockers: readonly Blocker[]): string => {
  const finding = blockers[0]?.finding ?? '';
  const [pattern, [zhCause, enCause] = failedStep] = causes.find(([one]) => one.test(finding)) ?? [];
  const tables = [...new Set(blockers.flatMap(({ table }) => table ?? []))];
  const subject = pattern?.exec(finding)?.[1] ?? tables.join(', ');
  const [zh, en] = phaseNames[phase];
  const title = `${no} ${zh}受阻：${zhCause} / ${en} blocked: ${enCause}`;
  return subject === '' ? title : `${title} (${subject})`;
};

const lateTitle = (no: string, phase: Phase): string => {
  const [zh, en] = phaseNames[phase];
  return `${no} ${zh}超时 / ${en} is overdue`;
};

const foundIn = (record: MigrationRecord): RunIssue[] => {
  const { no, blockers } = record;
  return [...new Set(blockers.map(aboutOf))].map((about) => {
    const mine = blockers.filter((blocker) => aboutOf(blocker) === about);
    const reasons = mine.map(({ table, reason }) => (table === undefined ? reason : `${table}: ${reason}`));
    return {
      kind: 'finding',
      about,
      title:
        about === 'approval'
          ? bothOf(`${no} 未获批准，迁移暂停`, 'not approved, so the migration waits')
          : blockedTitle(no, record.phase, mine),
      description: [
        bothOf(`迁移 ${no} 等待处理`, `Migration ${no} needs attention (${about})`),
        ...reasons,
        command(record),
      ].join('\n'),
      urgent: isCuttingOver(record),
    };
  });
};

const lateIn = (record: MigrationRecord): RunIssue[] => {
  const run = record.phases.at(-1);
  if (run?.lateAt === undefined || run.endedAt !== undefined || run.plannedMs === 0) return [];
  const minutes = Math.round(run.plannedMs / 60_000);
  return [
    {
      kind: 'late',
      about: run.phase,
      title: lateTitle(record.no, run.phase),
      description: [
        bothOf(`计划 ${minutes} 分钟，已超过`, `The planned ${minutes} minutes have passed`),
        command(record),
      ].join('\n'),
      urgent: isCuttingOver(record),
    },
  ];
};

/** The run's open issues; none once it has ended. */
export const issuesIn = (record: MigrationRecord): RunIssue[] =>
  record.outcome === undefined ? [...foundIn(record), ...lateIn(record)] : [];

export const requirementsIn = (
  { no }: Pick<MigrationRecord, 'no'>,
  { requirements = [] }: Plan,
): RunIssue[] =>
  requirements.map(({ id, title, tables = [], invariants = [] }) => {
    const shown = [...tables, ...invariants].join(', ');
    return {
      kind: 'requirement',
      about: id,
      title: `${no} ${bothOf(title.zh, title.en)}`,
      description: [
        bothOf(title.zh, title.en),
        shown === ''
          ? bothOf('由人员判定', 'For a person to judge')
          : bothOf(`证明依据：${shown}`, `shown by ${shown}`),
        command({ no }),
      ].join('\n'),
      urgent: false,
    };
  });
