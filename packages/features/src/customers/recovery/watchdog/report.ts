/** The watchdog's notifications. They need only the store and the notification service. */
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { localTime } from '@perennial/domain/platform/flow/display/rules';
import { isReachable } from '@perennial/domain/platform/notice/channel';
import { oneLine } from '@perennial/domain/text/rules';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import { notify } from '@perennial/store/platform/notification/notify';
import { notifyAdministrators } from '@perennial/store/platform/notification/notify-administrators';
import { administrators, staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { Stall } from '@perennial/store/platform/watchdog/port';
import { vendorDisplays } from '@perennial/store/vendor-display';
import { chainOf } from '../../../desk/paging/actions/chain.ts';
import { scopeOf } from '../context.ts';
import { stallText } from '../stall-text.ts';
import type { Watching } from './context.ts';

const restartNoticeEveryMs = 10 * 60_000;
const maxListed = 20;

export const reportRestart = ({ store, now, consoleUrl }: Watching, stall: Stall): Promise<void> =>
  notifyAdministrators(store, {
    id: `restarted/${stall.tenant}/${Math.floor(now() / restartNoticeEveryMs)}`,
    tenant: stall.tenant,
    about: 'workflows',
    now: now(),
    text: (locale) => {
      const t = mailMessages(locale);
      const { name, problem, link } = stallText(stall, locale);
      return {
        subject: t('restarted.subject', { name }),
        text: t('restarted.text', { name, problem, link: `${consoleUrl}${link}` }),
      };
    },
  });

/** One notification for all of a vendor's new stalls, and another each day that they last. */
export const reportStalls = async ({ store, now, consoleUrl }: Watching, tenant: string): Promise<void> => {
  const stalls = (await store.watchdog.reported(tenant)).filter(
    ({ notifiedAt = 0 }) => now() - notifiedAt >= dayMs,
  );
  const [first] = stalls;
  if (!first) return;
  const paragraphOf = (stall: Stall, locale: Locale): string => {
    const { link, ...text } = stallText(stall, locale);
    return [
      mailMessages(locale)('stalled.item', text),
      `${consoleUrl}${link}`,
      ...(stall.detail ? [stall.detail] : []),
    ].join('\n');
  };
  const scope = scopeOf(tenant);
  const people = [...(await administrators(store, scope)), ...(await staffOrLeads(store, scope, []))];
  await store.deliveries.queue(
    notify({
      id: `stalled/${first.id}/${first.notifiedAt ?? first.since}`,
      tenant,
      event: 'reminder',
      about: 'workflows',
      now: now(),
      to: [...new Map(people.map((person) => [person.id, person])).values()],
      text: ({ locale }) => ({
        subject: mailMessages(locale)('stalled.subject', {
          name: stallText(first, locale).name,
          others: stalls.length - 1,
        }),
        text: [
          mailMessages(locale)('stalled.text'),
          ...stalls.slice(0, maxListed).map((stall) => paragraphOf(stall, locale)),
        ].join('\n\n'),
      }),
    }),
  );
  for (const stall of stalls) await store.watchdog.save({ ...stall, notifiedAt: now() });
};

/** Replaces the escalation that the workflow has missed: notifies the whole paging chain, once for each deadline. */
export const reportOverdue = async (
  context: Watching,
  ticket: TicketRecord,
  missedAt: number,
): Promise<void> => {
  const { store, now, consoleUrl } = context;
  const { tenant, no, customer } = ticket;
  const scope = scopeOf(tenant);
  const chain = await chainOf(context, scope, ticket, isReachable);
  const staff = await staffOrLeads(store, scope, chain);
  const when = localTime(await vendorDisplays(store)(tenant), missedAt);
  await store.deliveries.queue(
    notify({
      id: `overdue/${tenant}/${no}/${missedAt}`,
      tenant,
      customer,
      event: 'reminder',
      about: no,
      now: now(),
      to: staff.some(isReachable) ? staff : await administrators(store, scope),
      text: ({ locale }) => ({
        subject: mailMessages(locale)('overdueP1.subject', { no, title: oneLine(ticket.title, 120) }),
        text: mailMessages(locale)('overdueP1.text', { no, when, link: `${consoleUrl}/tickets/${no}` }),
      }),
    }),
  );
};
