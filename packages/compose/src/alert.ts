/** Texts about alerts. A ticket has readers of both languages, so its sentences are in both. */

import type { Alert } from '@perennial/domain/desk/alert/schema';
import { oneLine, shorten } from '@perennial/domain/text/rules';
import { mailMessages } from '@perennial/messages/mail';
import { type Locale, locales } from '@perennial/messages/translate';
import type { NoticeText } from './notice.ts';

const listedAlerts = 50;

const quoted = (values: readonly string[]): string =>
  shorten([...new Set(values)].map((value) => `"${oneLine(value, 50)}"`).join(', '), 300);

const inBoth = (textOf: (t: ReturnType<typeof mailMessages>) => string, separator = '\n'): string =>
  locales.map((locale) => textOf(mailMessages(locale))).join(separator);

export const alertRemarks = {
  truncated: (count: number): string => inBoth((t) => t('alert.truncated', { count })),
  unknownSeverity: (values: readonly string[]): string =>
    inBoth((t) => t('alert.unknownSeverity', { values: quoted(values) })),
  noSeverity: inBoth((t) => t('alert.noSeverity')),
  otherModule: (module: string): string => inBoth((t) => t('alert.otherModule', { module })),
  follows: (tickets: readonly string[]): string =>
    inBoth((t) => t('alert.firedAgain', { tickets: tickets.join(t('format.listComma')) })),
  storm: (count: number): string => inBoth((t) => t('alert.storm', { count })),
  added: (count: number, total: number): string => inBoth((t) => t('alert.added', { count, total })),
  stillFiring: inBoth((t) => t('alert.stillFiring')),
};

const summaryOf = ({ annotations, name }: Alert): string => annotations.summary?.trim() || name;

const pairs = (entries: Record<string, string | null | undefined>, max: number): string[] =>
  Object.entries(entries).flatMap(([name, value]) =>
    value ? [`${oneLine(name, 100)}=${oneLine(value, max)}`] : [],
  );

/** One line for each alert, as far as a ticket's text allows. */
export const alertList = (alerts: readonly Alert[]): string =>
  [
    ...alerts.slice(0, listedAlerts).map((one) => {
      const { site: _, alertname: _name, severity: _severity, instance, ...labels } = one.labels;
      const details = pairs({ instance, ...labels }, 100).join(' ');
      return `- ${one.startsAt.replace(/\.\d+/, '')} ${shorten(`${oneLine(summaryOf(one), 80)} ${details}`, 250)}`;
    }),
    ...(alerts.length > listedAlerts ? [`- … +${alerts.length - listedAlerts}`] : []),
  ].join('\n');

/** For an internal note: labels, annotations and links may name other customers and internal systems. */
export const alertDetails = (alerts: readonly Alert[]): string => {
  const [alert] = alerts;
  if (!alert || alerts.length > 1) return alertList(alerts);
  const { startsAt, generatorURL, dashboardURL, panelURL, valueString } = alert;
  const { summary: _, description, ...annotations } = alert.annotations;
  const { instance, ...labels } = alert.labels;
  const parts = [
    shorten(description?.trim() || summaryOf(alert), 8_000),
    shorten(pairs({ instance, ...labels }, 500).join('\n'), 4_000),
    pairs({ startsAt, valueString, generatorURL, dashboardURL, panelURL, ...annotations }, 2_000).join('\n'),
  ];
  return shorten(parts.join('\n\n'), 20_000);
};

/** The site's customer reads both. */
export const alertTicketText = (
  alerts: readonly [Alert, ...Alert[]],
  remarks: readonly string[],
): { title: string; description: string } => {
  const [first] = alerts;
  const isStorm = alerts.length > 1;
  const summary = isStorm ? alertRemarks.storm(alerts.length) : shorten(summaryOf(first), 8_000);
  const names = [...new Set(alerts.map(({ name }) => name))].join(', ');
  return {
    title: isStorm
      ? `${oneLine(names, 150)} (${alerts.length} ${inBoth((t) => t('alert.plural'), ' / ')})`
      : oneLine(summaryOf(first), 200),
    description: [summary, ...remarks].join('\n\n'),
  };
};

/** Notifies administrators of alerts for which no ticket could be opened. */
export const alertsRefusedText = (alerts: readonly Alert[], cause: string, locale: Locale): NoticeText => {
  const t = mailMessages(locale);
  return {
    subject: t('alertRefused.subject'),
    text: t('alertRefused.text', { alerts: alertList(alerts), cause }),
  };
};
