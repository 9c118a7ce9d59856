/** A ticket of the demo's past as intake would have opened it. */
import type { CalendarLookup } from '@perennial/domain/contracts/calendar/hours';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { termsFor } from '@perennial/domain/contracts/contract/terms';
import { firstClocks } from '@perennial/domain/contracts/sla/first-clocks';
import { openRecord } from '@perennial/domain/desk/ticket/open';
import type { GroupRef, TicketContext } from '@perennial/domain/desk/ticket/record/rules';
import { faultClasses, requestKinds } from '@perennial/domain/desk/ticket/rules';
import type { demoRegisters } from '../registers.ts';
import { type Case, writerOf } from './play.ts';

export type Registers = ReturnType<typeof demoRegisters>;

const groupOf = ({ groups, people }: Registers, id: string | undefined): GroupRef | undefined => {
  const group = groups.find((one) => one.id === id);
  const manager = people.find((one) => one.id === group?.lead)?.manager;
  return (
    group && {
      id: group.id,
      members: group.members,
      ...(group.lead === undefined ? {} : { lead: group.lead }),
      ...(manager === undefined ? {} : { manager }),
    }
  );
};

export const placeOf = (registers: Registers, { site: at, module: of }: Case) => {
  const site = registers.sites.find(({ id }) => id === at);
  const module = registers.modules.find(({ id }) => id === of);
  const owner = registers.customers.find(({ id }) => id === site?.customer);
  if (!site || !module || !owner) throw new Error(`the demo has no ${at} with ${of}`);
  return { site, module, owner };
};

const contextOf = (registers: Registers, of: Case): TicketContext => {
  const { site, module } = placeOf(registers, of);
  const routed = [
    ['default', module.ownerGroup],
    ...faultClasses.map((one) => [one, module.groupByClass[one]]),
  ];
  return {
    siteName: site.name,
    timeZone: site.timeZone,
    modules: site.modules,
    interfaces: [],
    openTickets: [],
    runningWork: [],
    automatedChecks: [],
    rollbackSteps: [],
    routing: Object.fromEntries(
      routed.flatMap(([name, id]) => {
        const group = groupOf(registers, id);
        return group ? [[name, group]] : [];
      }),
    ),
  };
};

export type Opening = {
  registers: Registers;
  contract: Contract;
  calendars: CalendarLookup;
  tenant: string;
  number: number;
  openedAt: number;
};

export const opened = (of: Case, { registers, contract, calendars, tenant, number, openedAt }: Opening) => {
  const { site, owner } = placeOf(registers, of);
  const { module, title, urgent } = of;
  const [impact, urgency] = urgent;
  const terms = termsFor(contract, { module, tier: owner.tier, at: openedAt });
  const level = terms.matrix[impact][urgency];
  const context = contextOf(registers, of);
  const requester = owner.contacts[0] ?? { name: owner.name };
  const first = openRecord({
    ticket: {
      tenant,
      no: `T-${number}`,
      number,
      customer: owner.id,
      site: site.id,
      module,
      title,
      type: of.type ?? 'incident',
      description: title,
      channel: 'portal',
      attachments: [],
      impact,
      urgency,
      context,
      terms,
      openedAt,
      requester,
    },
    level,
    requestKind: requestKinds.find((one) => one === of.kind),
    clocks: firstClocks(terms, { level, openedAt, group: context.routing.default?.id }, calendars),
    actor: writerOf(requester),
    requestId: 'demo-seed',
  });
  return { ...first, terms };
};
