/** The table a project manager reads in Temporal UI. Times are UTC. */
import { dueOf } from '@perennial/domain/flow/phase-clock/rules';
import type { PhaseClock } from '@perennial/domain/flow/rules';

export const utc = (at: number): string => `${new Date(at).toISOString().slice(0, 19).replace('T', ' ')} UTC`;

const cell = (text: string): string => text.replace(/\s+/g, ' ').replaceAll('|', '\\|').slice(0, 200);

export const tableOf = (lines: readonly (readonly [name: string, value: string])[]): string =>
  lines.reduce((table, [name, value]) => `${table}\n| ${name} | ${cell(value)} |`, '| | |\n|---|---|');

const sla = ({ warnedAt, lateAt, escalatedAt }: PhaseClock): string => {
  if (escalatedAt !== undefined) return ', **escalated**';
  if (lateAt !== undefined) return ', **late**';
  return warnedAt === undefined ? '' : ', over 80 %';
};

const dueText = (run: PhaseClock): string => {
  const due = dueOf(run);
  return due ? `, due ${utc(due.dueAt)}` : '';
};

export const phaseText = (name: string, run: PhaseClock | undefined): string =>
  run ? `${name} since ${utc(run.startedAt)}${dueText(run)}${sla(run)}` : name;
