import {
  type Anomaly,
  anomalyKinds,
  type CollectorGap,
  type CollectorResult,
  collectorKinds,
  noSession,
} from '@perennial/domain/prevention/collector/rules';
import { formatDeadline } from '@perennial/messages/format/time';
import type { Locale } from '@perennial/messages/translate';
import { collectorMessages } from '../messages.ts';

const anomalyText = (
  { kind, since, count = 0, session, idleTransactionAt }: Anomaly,
  timeZone: string,
  locale: Locale,
): string => {
  const t = collectorMessages(locale);
  const time = (at: number): string => formatDeadline(at - (at % 1_000), timeZone, locale);
  if (kind === 'errors' && since === undefined) return t('undatedErrors', { count });
  const text = t(`anomaly.${session === noSession ? 'prepared' : kind}`, {
    count,
    session: String(session),
    since: since === undefined ? '' : time(since),
  });
  return idleTransactionAt === undefined ? text : t('idleBlocker', { text, at: time(idleTransactionAt) });
};

type Description = {
  findings: (Anomaly & { text: string })[];
  gaps: { reason: CollectorGap; text: string }[];
  /** Names the kinds of collector that saw everything, and found nothing. */
  normal: string | undefined;
};

/** A run's results in sentences, the most telling first. */
export const describeResults = (
  results: readonly CollectorResult[],
  timeZone: string,
  locale: Locale,
): Description => {
  const t = collectorMessages(locale);
  const about = (some: CollectorResult[], text: string): string => {
    const names = collectorKinds
      .filter((kind) => some.some((one) => one.kind === kind))
      .map((kind) => t(`kind.${kind}`));
    return t('labelled', { name: new Intl.ListFormat(locale, { style: 'narrow' }).format(names), text });
  };
  const unusual = new Set(
    results.filter(({ gap, anomalies }) => gap || anomalies.length > 0).map(({ kind }) => kind),
  );
  const normal = results.filter(({ kind }) => !unusual.has(kind));
  return {
    findings: results
      .flatMap(({ anomalies }) => anomalies)
      .toSorted((a, b) => anomalyKinds.indexOf(a.kind) - anomalyKinds.indexOf(b.kind))
      .map((anomaly) => ({ ...anomaly, text: anomalyText(anomaly, timeZone, locale) })),
    gaps: [...Map.groupBy(results, ({ gap }) => gap)].flatMap(([reason, some]) =>
      reason ? { reason, text: about(some, t(`gap.${reason}`)) } : [],
    ),
    normal: normal.length > 0 ? about(normal, t('normal')) : undefined,
  };
};
