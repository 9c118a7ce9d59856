import type { z } from 'zod';
import { eachService } from '../entitlement/each-service.ts';
import type { contractFile } from './schema.ts';
import { lastDayOfYear } from './term-length.ts';

type File = z.input<typeof contractFile>;
type Parties = { customer: string; customerName: string; from: string; timeZone: string };

/** P1 response in 1 h, P2 workaround in 4 h and P3 resolution in 24 h, around the clock, and all services without limit. */
export const standardTerms = (): Omit<File, 'id' | 'customer' | 'from' | 'to'> => ({
  matrix: {
    site: { critical: 'P1', high: 'P1', normal: 'P2', low: 'P3' },
    module: { critical: 'P1', high: 'P2', normal: 'P3', low: 'P3' },
    department: { critical: 'P2', high: 'P2', normal: 'P3', low: 'P3' },
    user: { critical: 'P3', high: 'P3', normal: 'P3', low: 'P3' },
  },
  levels: {
    P1: { clocks: [{ name: 'response', target: '1h', hours: '24x7', pausesOn: [] }], updateEvery: '2h' },
    P2: { clocks: [{ name: 'workaround', target: '4h', hours: '24x7' }], updateEvery: '4h' },
    P3: { clocks: [{ name: 'resolution', target: '24h', hours: '24x7' }], updateEvery: '24h' },
  },
  autoCloseAfter: '120h',
  reopenWithin: '336h',
  services: eachService(() => ({ included: true })),
});

/** The id, titles and term of a contract for one year from the date `from`. */
export const standardHead = ({ customer, customerName, from, timeZone }: Parties) => {
  const year = from.slice(0, 4);
  // Lists show the title alone, and it has at most 200 characters.
  const name = customerName.slice(0, 160).toWellFormed();
  return {
    id: `${customer.slice(0, 58)}-${year}`,
    customer,
    title: `${name}: annual service contract ${year}`,
    titleZh: `${name} ${year} 年度服务合同`,
    from,
    to: lastDayOfYear(from),
    timeZone,
  };
};

export const standardContract = (parties: Parties): File => ({
  ...standardHead(parties),
  ...standardTerms(),
});
