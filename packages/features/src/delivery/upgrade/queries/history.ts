import { type Attempt, attemptsOf } from '@perennial/domain/delivery/upgrade/report/attempts';
import type { ReportedSite } from '@perennial/domain/delivery/upgrade/report/report';
import { uncutComparison, uncutReason } from '@perennial/domain/delivery/upgrade/report/uncut';
import type { SiteEvidence, SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { fromField, toField } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';

/** Events have no message codes, so the record's text is preferred where it is whole. */
const withWholeReason = (
  attempt: Attempt,
  { rollback, rollbacks = [] }: SiteUpgrade,
  evidence: readonly SiteEvidence[],
): Attempt => {
  const { reason, endedAt = Number.POSITIVE_INFINITY } = attempt;
  if (reason === undefined) return attempt;
  const message = uncutReason(
    reason,
    evidence.filter(({ at }) => at <= endedAt),
  );
  const coded = [...rollbacks, rollback].find((one) => one?.reason === message);
  return { ...attempt, ...toField('reason', coded ? fromField('reason', coded) : { message }) };
};

/** Adds what a site's record lacks: earlier attempts, the risks accepted in them, and the full text of findings. */
export const withHistory = async (
  { siteUpgrades }: Store,
  record: SiteUpgrade,
  site: ReportedSite,
): Promise<ReportedSite> => {
  const { comparison, rollback } = site;
  const events = await siteUpgrades.events(record);
  const brief = attemptsOf(events);
  const texts = [comparison?.evidence, rollback?.comparison?.evidence, ...brief.map(({ reason }) => reason)];
  const evidence = texts.some((text) => text?.includes('…')) ? await siteUpgrades.evidence(record) : [];
  const attempts = brief.map((attempt) => withWholeReason(attempt, record, evidence));
  const accepted = events
    .filter(({ kind }) => kind === 'accepted')
    .map(({ data, by, reason = '' }) => ({ id: String(data.finding), by, reason }));
  const whole = { ...site, attempts, ...(accepted.length > 0 && { accepted }) };
  if (comparison) whole.comparison = uncutComparison(comparison, evidence);
  if (!rollback) return whole;
  const { reason, reasonCode, reasonParams } =
    attempts.findLast(({ cause }) => cause === rollback.cause) ?? {};
  whole.rollback = {
    ...rollback,
    ...(reason !== undefined && { reason, reasonCode, reasonParams }),
    ...(rollback.comparison && { comparison: uncutComparison(rollback.comparison, evidence) }),
  };
  return whole;
};
