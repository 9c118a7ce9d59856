import type { AutomatedCheck } from '../../customers/register/schema.ts';
import type { Probe, SiteCheck } from './rules.ts';

/** A module's check that is a probe. Its commands are programs of the worker instead. */
export type ProbedCheck = Exclude<AutomatedCheck, { how: 'command' }>;

export const probeOfCheck = (check: ProbedCheck): Probe => {
  if (check.how === 'sql') return { how: 'sql', query: check.query, timeoutMs: check.timeoutMs };
  const { id: _id, kind: _kind, ...probe } = check;
  return probe;
};

export const ticketCheck = (module: string, check: ProbedCheck): SiteCheck => ({
  id: `ticket/${module}/${check.id}`,
  name: `工单验证 Ticket verification: ${module}/${check.id}`,
  probe: probeOfCheck(check),
});
