/** The checks of a security review, and what their results mean. */

import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import type { ProbeResult, SiteCheck } from '@perennial/domain/prevention/probe/rules';
import { english } from '@perennial/messages/message';
import type { BackupPolicy } from '../../backup-policy/records.ts';
import { maxAccounts, type SecuritySettings } from '../model.ts';
import type { Account, ReviewCheck } from '../records.ts';
import { mysqlAccounts, mysqlQueries } from './mysql.ts';
import { defaultAccounts, defaultQueries } from './postgres.ts';
import { sharedAccountsIn } from './shared-accounts.ts';

export type ReviewQuery = { id: string; name?: string | undefined; query: string };

/** No query is run or signed while `engine` is unknown. */
export type ReviewSettings = SecuritySettings & { engine?: DatabaseEngine | undefined };

const maxFindings = 200;

export const queriesOf = (settings: ReviewSettings): ReviewQuery[] => {
  const queries = (settings.engine === 'mysql' ? mysqlQueries : defaultQueries)(settings);
  const defaults = Object.entries(queries).map(([id, query]) => ({ id, query }));
  return [...new Map([...defaults, ...(settings.checks ?? [])].map((one) => [one.id, one])).values()];
};

const sqlCheck = (id: string, name: string, query: string, maxRows: number): SiteCheck => ({
  id,
  name: `安全审查 Security review: ${name}`,
  probe: { how: 'sql', query, maxRows, timeoutMs: 120_000 },
});

export const findingsCheck = ({ id, name = id, query }: ReviewQuery): SiteCheck =>
  sqlCheck(`security/check/${id}`, name, query, maxFindings);

export const accountsCheck = ({
  engine,
  accounts = engine === 'mysql' ? mysqlAccounts : defaultAccounts,
}: ReviewSettings): SiteCheck => sqlCheck('security/accounts', 'accounts', accounts, maxAccounts);

export const reviewChecks = (settings: ReviewSettings): SiteCheck[] => [
  accountsCheck(settings),
  ...queriesOf(settings).map(findingsCheck),
];

const cell = (value: string | null | undefined, max = 200): string =>
  (value ?? '').slice(0, max).toWellFormed();

const checked = (id: string, findings: ReviewCheck['findings'], unknown?: string): ReviewCheck => ({
  id,
  outcome: findings.length > 0 ? 'failed' : unknown === undefined ? 'passed' : 'inconclusive',
  findings,
  unknown,
});

export const readFindings = (
  { id, name }: ReviewQuery,
  { outcome, rows, truncated, evidence }: ProbeResult,
): ReviewCheck => {
  if (outcome !== 'ok' || !rows) return { ...checked(id, [], evidence), name };
  const findings = rows.flatMap(([subject, detail]) =>
    subject === null ? [] : { subject: cell(subject), detail: cell(detail) },
  );
  const unknown = rows.filter(([subject]) => subject === null).map(([, detail]) => detail ?? 'NULL');
  return {
    ...checked(id, findings, unknown.length === 0 ? undefined : cell(unknown.join('\n'), 1_000)),
    name,
    truncated,
  };
};

export const backupEncryption = (policy: BackupPolicy | undefined): ReviewCheck => {
  const { encrypted, backups } = policy?.evidence ?? {};
  const findings =
    encrypted === false
      ? [{ subject: backups?.[0]?.id ?? '', detail: english('securityReview.notEncrypted') }]
      : [];
  return checked(
    'backup-encryption',
    findings,
    encrypted === undefined ? english('securityReview.encryptionUnknown') : undefined,
  );
};

const accountsFault = ({ outcome, rows = [], truncated, evidence }: ProbeResult): string | undefined => {
  if (outcome !== 'ok') return evidence;
  if (truncated) return english('securityReview.tooManyAccounts', { max: maxAccounts });
  return rows.some(([name]) => name) ? undefined : english('securityReview.noAccounts');
};

const notMapped = english('securityReview.erpAccountsUnchecked');

/** Completes the default `shared-accounts` check, whose query sees only database roles. Other checks are returned as they are. */
export const withErpAccounts = (
  check: ReviewCheck,
  settings: SecuritySettings,
  accounts: ProbeResult,
): ReviewCheck => {
  if (check.id !== 'shared-accounts' || settings.checks?.some(({ id }) => id === check.id)) return check;
  const isMapped = settings.accounts !== undefined;
  const shared = isMapped ? sharedAccountsIn(accounts) : [];
  const findings = [
    ...shared.map(([login, detail]) => ({ subject: cell(login), detail })),
    ...check.findings,
  ];
  const unknown = [isMapped ? accountsFault(accounts) : notMapped, check.unknown].filter(
    (why) => why !== undefined,
  );
  return {
    ...check,
    ...checked(check.id, findings.slice(0, maxFindings), unknown.length > 0 ? unknown.join('\n') : undefined),
    ...(findings.length > maxFindings && { truncated: true }),
  };
};

/** A list that is cut off or empty is no basis for a signature, so it gives no accounts. */
export const readAccounts = (
  result: ProbeResult,
  checks: readonly ReviewCheck[],
  revokedBefore: ReadonlyMap<string, string>,
): { accounts: Account[]; check: ReviewCheck } => {
  const named = new Map(
    result.rows?.flatMap(([name, detail]) => (name ? [[cell(name), cell(detail)] as const] : [])),
  );
  const fault = accountsFault(result);
  if (fault !== undefined) return { accounts: [], check: checked('revoked-accounts', [], fault) };
  const stillThere = [...revokedBefore].filter(([name]) => named.has(name));
  const check = checked(
    'revoked-accounts',
    stillThere.map(([subject, detail]) => ({ subject, detail })),
  );
  const flagsOf = (name: string) =>
    [...checks, check]
      .filter(({ findings }) => findings.some(({ subject }) => subject === name))
      .map(({ id }) => id);
  return { check, accounts: [...named].map(([name, detail]) => ({ name, detail, flags: flagsOf(name) })) };
};
