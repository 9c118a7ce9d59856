/** Which set-up steps a vendor has completed, computed from its data. */
import type { Contract, PersonOverview } from '@perennial/client/client';
import { todayIn } from '@perennial/messages/format/time';

export const steps = ['customer', 'site', 'contract', 'agent', 'user', 'ticket'] as const;
export const laterSteps = ['lead', 'qa', 'owner', 'branding', 'administrator', 'security'] as const;
export type Step = (typeof steps | typeof laterSteps)[number];

type Data = {
  customers: readonly { id: string }[];
  sites: readonly { customer: string }[];
  contracts: readonly Pick<Contract, 'customer' | 'from' | 'to' | 'timeZone'>[];
  people: readonly Pick<PersonOverview, 'customer' | 'status' | 'roles'>[];
  hasTicket: boolean;
  hotline?: string | undefined;
};

export const completedSteps = ({
  customers,
  sites,
  contracts,
  people,
  hasTicket,
  hotline,
}: Data): Record<Step, boolean> => {
  const holders = (...wanted: string[]) =>
    people.filter(
      ({ status, roles }) => status !== 'uninvited' && roles.some(({ role }) => wanted.includes(role)),
    );
  // A ticket needs a site, a contract in force and a user, all of the same customer.
  const served = contracts
    .filter(({ from, to, timeZone }) => from <= todayIn(timeZone) && todayIn(timeZone) <= to)
    .map(({ customer }) => customer)
    .filter((id) => sites.some(({ customer }) => customer === id));
  return {
    customer: customers.length > 0,
    site: sites.length > 0,
    contract: served.length > 0,
    agent: holders('agent', 'engineer', 'lead').length > 0,
    user: holders('customer', 'customer-owner').some(
      ({ customer = '' }) => served.length === 0 || served.includes(customer),
    ),
    ticket: hasTicket,
    lead: holders('lead').length > 0,
    qa: holders('qa').length > 0,
    owner: holders('customer-owner').length > 0,
    branding: hotline !== undefined,
    administrator: holders('administrator').length > 1,
    security: holders('security-administrator').length > 0,
  };
};
