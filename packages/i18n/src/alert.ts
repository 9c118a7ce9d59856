/** Texts about alerts. A ticket has readers of both languages, so its sentences are in both. */
import type { Alert } from '@perennial/domain/alert/schema';
import { oneLine, shorten } from '@perennial/domain/text/rules';
import type { Locale } from '@perennial/messages/translate';
import type { NoticeText } from './notice.ts';

const listedAlerts = 50;

const quoted = (values: readonly string[]): string =>
  shorten([...new Set(values)].map((value) => `"${oneLine(value, 50)}"`).join(', '), 300);

export const alertRemarks = {
  truncated: (count: number): string =>
    `监控系统的本次通知省略了另外 ${count} 条告警。\n${count} more alerts were left out by the monitoring system (truncatedAlerts).`,
  unknownSeverity: (values: readonly string[]): string =>
    `无法识别告警级别 ${quoted(values)}，已按 warning 处理，请核对工单级别。\nUnknown severity ${quoted(values)}, treated as warning. Check the ticket's level.`,
  noSeverity:
    '告警未标注级别，已按 warning 处理。\nThe alert has no severity label and is treated as warning.',
  otherModule: (module: string): string =>
    `告警未标注该站点的有效模块，已归入 ${module}。\nThe alert names no module of this site and was filed under ${module}.`,
  follows: (tickets: readonly string[]): string =>
    `工单 ${tickets.join('、')} 处理结束后，告警再次触发。\nThe alert fired again after work on ${tickets.join(', ')} had ended.`,
  storm: (count: number): string =>
    `告警风暴：${count} 条告警已合并到本工单。\nAlert storm: ${count} alerts were folded into this ticket.`,
  added: (count: number, total: number): string =>
    `新增 ${count} 条告警，本工单累计 ${total} 条。\nNew alerts: ${count}. This ticket now has ${total}.`,
  stillFiring: '工单已解决，但告警仍未恢复。\nThe ticket is resolved, but the alert is still firing.',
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

const detailsOf = (alert: Alert): string[] => {
  const { startsAt, generatorURL, dashboardURL, panelURL, valueString } = alert;
  const { summary: _, description, ...annotations } = alert.annotations;
  const { instance, ...labels } = alert.labels;
  return [
    shorten(description?.trim() || summaryOf(alert), 8_000),
    shorten(pairs({ instance, ...labels }, 500).join('\n'), 4_000),
    pairs({ startsAt, valueString, generatorURL, dashboardURL, panelURL, ...annotations }, 2_000).join('\n'),
  ];
};

export const alertTicketText = (
  alerts: readonly [Alert, ...Alert[]],
  remarks: readonly string[],
): { title: string; description: string } => {
  const [first] = alerts;
  const isStorm = alerts.length > 1;
  const parts = isStorm ? [alertRemarks.storm(alerts.length), alertList(alerts)] : detailsOf(first);
  const names = [...new Set(alerts.map(({ name }) => name))].join(', ');
  return {
    title: isStorm
      ? `${oneLine(names, 150)} (${alerts.length} 条告警 / alerts)`
      : oneLine(summaryOf(first), 200),
    description: shorten([...remarks, ...parts].join('\n\n'), 20_000),
  };
};

/** Tells administrators of alerts that no ticket could be opened for. */
export const alertsRefusedText = (alerts: readonly Alert[], cause: string, locale: Locale): NoticeText =>
  locale === 'en'
    ? {
        subject: 'No ticket could be opened for an alert',
        text: `No ticket was opened for these alerts. Check their site label, the site and its contract.\n\n${alertList(alerts)}\n\nCause: ${cause}\n`,
      }
    : {
        subject: '告警未能创建工单',
        text: `以下告警未能创建工单，请检查告警的 site 标签、站点资料及其合同。\n\n${alertList(alerts)}\n\n原因：${cause}\n`,
      };
