import { type Job, type JobKind, jobKinds } from '@perennial/domain/platform/background/rules';

/** Workflow ids are business keys, made here and nowhere else. */
export const ticketWorkflowId = (tenant: string, no: string): string => `ticket/${tenant}/${no}`;
export const approvalWorkflowId = (tenant: string, no: string): string => `approval/${tenant}/${no}`;
export const migrationWorkflowId = (tenant: string, no: string): string => `migration/${tenant}/${no}`;
export const migrationJobWorkflowId = (tenant: string, id: string): string => `migration-job/${tenant}/${id}`;
export const diagnosisWorkflowId = (tenant: string, id: string): string => `diagnosis/${tenant}/${id}`;
export const upgradeWorkflowId = (tenant: string, no: string): string => `upgrade/${tenant}/${no}`;
export const waveWorkflowId = (tenant: string, upgrade: string, wave: number): string =>
  `wave/${tenant}/${upgrade}/${wave}`;
export const siteUpgradeWorkflowId = (tenant: string, upgrade: string, site: string): string =>
  `site-upgrade/${tenant}/${upgrade}/${site}`;
export const jobWorkflowId = (kind: JobKind, { tenant, id }: Job): string => `${kind}/${tenant}/${id}`;

/**
 * Under them hang what the flows make themselves: tables of a load (`copy-table/{tenant}/{no}/{load}/{table}`), waves and
 * sites of an upgrade (`wave/{tenant}/{no}/{number}`).
 */
const known =
  /^(?:(ticket|approval|migration|migration-job|diagnosis|quarterly-report|upgrade)\/([^/]+)\/([^/]+)|(wave|site-upgrade)\/([^/]+)\/([^/]+)\/[^/]+|(copy-table)\/([^/]+)\/([^/]+)\/[^/]+\/.+)$/;

/** A Schedule that opens a job's record has the prefix `due-`. A job's id may have several parts. */
const ofJob = new RegExp(`^((?:due-)?(?:${jobKinds.join('|')}))/([^/]+)/([^/]+)(?:/.+)?$`);

/** The parts of an id, or undefined when it is none of ours. */
export const parseWorkflowId = (id: string): { kind: string; tenant: string; no: string } | undefined => {
  const [, ...parts] = known.exec(id) ?? ofJob.exec(id) ?? [];
  const [kind, tenant, no] = parts.filter((part) => part !== undefined);
  return kind && tenant && no ? { kind, tenant, no } : undefined;
};
