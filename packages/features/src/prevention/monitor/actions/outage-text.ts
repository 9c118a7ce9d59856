/** What an outage's ticket says. Evidence stays in English, as probes report it. */

import type { Interface, Site } from '@perennial/domain/customers/register/schema';
import type { Monitor, Outage } from '@perennial/domain/prevention/availability/rules';
import { oneLine, shorten } from '@perennial/domain/text/rules';
import { formatDuration } from '@perennial/messages/format/duration';
import { formatInstant } from '@perennial/messages/format/time';
import type { Locale } from '@perennial/messages/translate';
import { outageMessages } from '../messages.ts';
import { ancestorsOf } from '../rules/dependencies.ts';
import { stateNow } from '../rules/track.ts';

type Facts = { outage: Outage; site: Site; monitors: readonly Monitor[]; now: number };
type RecentChange = { no: string; what: string; at: number };

const symptoms = {
  threshold: /\([\d.e+-]+(?: ms)? [<>] [^()]+\)$/,
  status: / returned \d{3}/,
  refused: /ECONNREFUSED/,
  name: /ENOTFOUND|EAI_AGAIN/,
  timeout: /time(?:d ?)?out|no (?:answer|response)|UNREACH/i,
  certificate: /certificate|CERT_/i,
};

const symptomOf = (monitor: Monitor | undefined): string => {
  const how = monitor?.settings.probe.how;
  const found = Object.entries(symptoms).find(([, pattern]) =>
    pattern.test(monitor?.lastFailure?.evidence ?? ''),
  )?.[0];
  if (how === 'certificate' && found === 'threshold') return how;
  return found ?? how ?? 'other';
};

export const outageTexts = ({ outage, site, monitors, now }: Facts, locale: Locale) => {
  const t = outageMessages(locale);
  const time = (at: number): string => formatInstant(at, site.timeZone);
  const find = (id: string) => monitors.find((one) => one.id === id);
  const cause = find(outage.cause);
  const monitor = oneLine(cause?.settings.name ?? outage.cause, 90);
  const names = (some: readonly Monitor[]) =>
    shorten(some.map(({ settings }) => oneLine(settings.name, 60)).join(t('comma')), 1_000);
  const evidence = (ids: readonly string[]): string[] =>
    ids
      .slice(0, 12)
      .flatMap((id) => find(id) ?? [])
      .map(
        ({ settings, lastFailure: last }) =>
          `- ${oneLine(settings.name, 80)}${last ? `, ${time(last.at)}: ${oneLine(last.evidence, 450)}` : ''}`,
      )
      .concat(ids.length > 12 ? `- … +${ids.length - 12}` : []);
  const diagnosis = (changes: readonly RecentChange[]): string[] => {
    const dependents = monitors.filter((one) => cause && ancestorsOf(monitors, one).includes(cause));
    const working = monitors.filter(
      (one) =>
        !dependents.includes(one) && one.last?.verdict === 'up' && stateNow(one.tracker, now).state === 'up',
    );
    const change = changes.find(({ at }) => at <= outage.from && outage.from - at < 86_400_000);
    return [
      t('hint', { kind: symptomOf(cause) }),
      ...(dependents.length > 0 ? [t('dependents', { names: names(dependents) })] : []),
      ...(working.length > 0 && !outage.late ? [t('working', { names: names(working) })] : []),
      ...(change ? [t('afterChange', { no: change.no })] : []),
    ].map((line) => `- ${line}`);
  };
  return {
    /** `changes`: the latest first. */
    ticket: (changes: readonly RecentChange[], watched: Interface | undefined) => ({
      title: t(outage.late ? 'titleLate' : 'title', { site: oneLine(site.name, 80), monitor }),
      requester: { name: t('requester') },
      levelReason: outage.late ? t('levelLate') : t('levelReason', { monitor }),
      description: [
        [
          outage.late
            ? t('late', { monitor, from: time(outage.from), to: time(outage.to ?? now) })
            : t('since', { monitor, at: time(outage.from) }),
          ...(watched
            ? [t('interface', { name: watched.name, kind: watched.kind, owner: watched.owner })]
            : []),
        ],
        [t('diagnosis'), ...diagnosis(changes)],
        [t('evidence'), ...evidence(outage.monitors)],
        [
          t('changes'),
          ...changes.slice(0, 10).map(({ no, what, at }) => `- ${no}, ${time(at)}: ${oneLine(what, 300)}`),
          ...(changes.length === 0 ? [t('noChanges')] : []),
        ],
      ]
        .map((lines) => lines.join('\n'))
        .join('\n\n'),
    }),
    /** The monitors after the first `noted`. */
    more: (noted: number, isUnstable: boolean): string =>
      [
        noted === 0 ? t('again', { at: time(outage.from) }) : t('more'),
        ...evidence(outage.monitors.slice(noted)),
        '',
        t('cause', { monitor }),
        ...(isUnstable && noted === 0 ? [t('unstable')] : []),
      ].join('\n'),
    raised: (): string => t('raised'),
    ended: (to: number): string => {
      if (!outage.monitors.some(find)) return t('withdrawn', { at: time(to) });
      return t('ended', {
        at: time(to),
        duration: formatDuration(to - outage.from, locale),
      });
    },
  };
};
