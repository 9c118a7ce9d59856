import type { TicketPlan } from '@perennial/client/client';
import { formatDeadline } from '@perennial/messages/format/time';
import { labelOrId } from '@perennial/messages/labels';
import { useNameOf } from '../../../../api/directory.ts';
import { useClockName, useLocale, useT } from '../../../../i18n/hooks.ts';
import type { TicketDetail } from '../queries.ts';

type Effects = TicketPlan['tickets'][number];

/** Returns a function that words a plan: a line for each ticket that changes, and one for each side that is notified. */
export const usePlanText = (ticket: TicketDetail): ((plan: TicketPlan) => string[]) => {
  const t = useT();
  const locale = useLocale();
  const nameOf = useNameOf();
  const clockName = useClockName();

  const changeText = ({ field, to }: Effects['changes'][number], isMerge: boolean): string => {
    if (to === undefined) return t('ticketPlan.unassigned');
    const values = {
      state: isMerge && to === 'cancelled' ? t('ticket.merged') : labelOrId(locale, 'ticketState', to),
      type: labelOrId(locale, 'ticketType', to),
      level: to,
      assignee: nameOf('people', to),
      group: nameOf('groups', to),
    };
    return t(`ticketPlan.${field}`, { value: values[field] ?? to });
  };
  const clockText = ({ name, state, dueAt }: Effects['clocks'][number]): string =>
    t('ticketPlan.clock', {
      name: clockName(name),
      state,
      due: dueAt ? formatDeadline(Date.parse(dueAt), ticket.context.timeZone, locale) : '',
    });
  const effectsText = ({ changes, clocks }: Effects, isMerge: boolean): string =>
    [...changes.map((change) => changeText(change, isMerge)), ...clocks.map(clockText)].join(' · ');
  const ticketLines = (tickets: readonly Effects[]): string[] => {
    const isMerge = tickets.some(({ events }) => events.includes('merged'));
    return isMerge
      ? tickets.map((one) => `${one.no} ${effectsText(one, true) || t('ticketPlan.unchanged')}`)
      : tickets.map((one) => effectsText(one, false)).filter(Boolean);
  };

  return ({ tickets, readers }) => {
    const { customer = [], staff = [], robot = [] } = Object.groupBy(readers, ({ side }) => side);
    // The address tells namesakes apart.
    const customers = customer.map(({ name, address, channel }) =>
      channel === 'email' && name !== address ? `${name} <${address}>` : name,
    );
    const colleagues = [...staff, ...robot].map(({ name }) => name);
    return [
      ...ticketLines(tickets),
      t('ticketPlan.customers', { count: customers.length, names: customers.join(', ') }),
      ...(colleagues.length > 0 ? [t('ticketPlan.colleagues', { names: colleagues.join(', ') })] : []),
    ];
  };
};
