import type { ContractYear, RegisterRow, ServiceDelivery } from '@perennial/client/client';
import { z } from 'zod';
import { customerId, defineTool, pageSize } from '../tool.ts';

export const listCustomers = defineTool({
  name: 'list_customers',
  description: 'For staff: find customers and their ids, in order of health, worst first.',
  input: { query: z.string().optional().describe('A part of the name or id') },
  run: async ({ query }, { api, cut }) => {
    const { items, total } = await api.get('/v1/customers', { query: { q: query, limit: pageSize } });
    if (total > items.length) cut(`Only ${items.length} of ${total} customers are listed. Narrow \`query\`.`);
    return { items: items.map(({ id, name, grade }) => ({ id, name, grade })) };
  },
});

const modulesOf = (site: RegisterRow | undefined): unknown =>
  site && 'modules' in site ? site.modules : undefined;

export const getCustomer = defineTool({
  name: 'get_customer',
  description:
    'For staff: a customer’s health (SLA, availability, satisfaction), contracts, sites with their modules, contacts and recent records.',
  input: { customer: customerId },
  run: async ({ customer }, { api }) => {
    const [{ name, health, contracts, sites, contacts, timeline }, register] = await Promise.all([
      api.get('/v1/customers/{id}', { params: { id: customer } }),
      api.get('/v1/registers/{name}', { params: { name: 'sites' }, query: { customer, limit: 500 } }),
    ]);
    return {
      name,
      health: health?.signals,
      contracts,
      sites: sites.map((site) => ({
        ...site,
        modules: modulesOf(register.items.find(({ id }) => id === site.id)),
      })),
      contacts: contacts.map(({ phone: _phone, ...contact }) => contact),
      recent: timeline.map(({ kind, no, title, openedAt }) => ({ kind, no, title, openedAt })),
    };
  },
});

const serviceOf = ({ obligations, evidence, ...use }: ServiceDelivery): object => ({
  ...use,
  deliveredRecords: evidence.length,
  obligations: obligations.map(({ kind, site, dueOn, state, late, owner }) => ({
    kind,
    site,
    dueOn,
    state,
    late,
    owner,
  })),
});

const yearOf = ({ contract, title, from, to, summary, services }: ContractYear): object => ({
  contract,
  title,
  from,
  to,
  obligations: summary,
  services: services.map(serviceOf),
});

export const getCustomerYear = defineTool({
  name: 'get_customer_year',
  description:
    'A customer’s contract year: what was promised and used of each service, and which obligations are done, open or overdue.',
  input: {
    customer: customerId,
    on: z.iso.date().optional().describe('A day in the contract year. Default: today'),
  },
  run: async ({ customer, on }, { api, today, cut }) => {
    const query = { customer, state: 'all', limit: 100 } as const;
    const { items, nextCursor } = await api.get('/v1/contract-years', { query });
    if (nextCursor) cut(`Only the customer’s first ${items.length} contract years were considered.`);
    const day = on ?? (await today());
    const { wanted = [], other = [] } = Object.groupBy(items, ({ from, to }) =>
      from <= day && day <= to ? 'wanted' : 'other',
    );
    const years = await Promise.all(
      wanted.map(({ id }) => api.get('/v1/contract-years/{id}', { params: { id } })),
    );
    return {
      years: years.map(yearOf),
      otherYears: other.map(({ contract, from, to }) => ({ contract, from, to })),
    };
  },
});
