/** Issues for which a run opens tickets: requirements, blocking findings and overdue phases. */
import type { Plan } from '../plan/rules.ts';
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
          : `${no} ${about}: ${mine[0]?.reason ?? ''}`,
      description: [
        bothOf(`迁移 ${no} 等待处理`, `The migration ${no} waits for somebody`),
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
      title: bothOf(`${record.no} 阶段 ${run.phase} 超时`, `the phase ${run.phase} is late`),
      description: [
        bothOf(`计划 ${minutes} 分钟，已超过`, `${minutes} minutes were planned, and it goes on`),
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
