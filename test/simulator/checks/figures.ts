/** One fact has one figure, on every page and in the simulator's own tally. An unknown value is not counted as known. */
import { call, listAll, send } from '../world/client.ts';
import { type Customer, type Fault, founderOf, type Vendor, type World } from '../world/model.ts';
import { recentPeriod, trpcPath } from './browse.ts';
import type { Balance, ListedTicket, QuarterlyReport } from './shapes.ts';

type Subject = { world: World; vendor: Vendor; customer: Customer; tickets: readonly ListedTicket[] };

type Overview = {
  contracts: { id: string; isInForce: boolean }[];
  health?: { signals: { satisfaction: { count?: number } } };
};

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

const read = <Result>({ world, vendor }: Subject, path: string): Promise<Result> =>
  call<Result>(world, founderOf(vendor), path);

const textOf = async ({ world, vendor }: Subject, path: string): Promise<string> =>
  (await send(world, founderOf(vendor), path)).text;

/** `figures` are by where they are shown. */
const disagreement = (
  { customer }: Subject,
  fact: string,
  figures: Record<string, number | string>,
): Fault[] =>
  new Set(Object.values(figures)).size === 1
    ? []
    : [{ rule: 'figures', what: `${fact} differs`, detail: `${customer.id}: ${JSON.stringify(figures)}` }];

const moneyFaults = async (subject: Subject): Promise<Fault[]> => {
  const { id, payments } = subject.customer;
  const { items: entries } = await read<{ items: { kind: string; amount: number }[] }>(
    subject,
    `/v1/customers/${id}/ledger`,
  );
  const { balances } = await read<{ balances: Balance[] }>(subject, `/v1/customers/${id}/account`);
  const receivables = (await read<{ items: Balance[] }>(subject, '/v1/receivables')).items.filter(
    (one) => one.customer === id,
  );
  const { items: listed } = await read<{ items: { amount: number; reversedOn?: string }[] }>(
    subject,
    `/v1/customers/${id}/payments`,
  );
  const owed = (rows: readonly Balance[]): number =>
    sum(rows.map(({ balance, unconfirmed }) => balance + unconfirmed));
  return [
    ...disagreement(subject, 'the sum of the payments', {
      ...(subject.vendor.isTallied && { tally: sum([...payments.values()]) }),
      list: sum(listed.filter(({ reversedOn }) => !reversedOn).map(({ amount }) => amount)),
      ledger: 0 - sum(entries.filter(({ kind }) => kind === 'payment').map(({ amount }) => amount)),
    }),
    ...disagreement(subject, 'the balance', {
      ledger: sum(entries.map(({ amount }) => amount)),
      account: owed(balances),
      receivables: owed(receivables),
    }),
  ];
};

const countFaults = async (subject: Subject): Promise<Fault[]> => {
  const { world, vendor, customer, tickets } = subject;
  const user = vendor.people.find(
    (one) => one.customer === customer.id && one.token && !one.sites && one.goneAt === undefined,
  );
  const portal =
    user &&
    (await send(world, user, '/v1/tickets?limit=1')).ok &&
    (await listAll(world, user, '/v1/tickets'));
  const workbook = await textOf(subject, `/v1/ticket-export/table?customer=${customer.id}`);
  return disagreement(subject, 'the number of tickets', {
    list: tickets.length,
    export: tickets.filter(({ no }) => workbook.includes(no)).length,
    ...(portal && { portal: portal.length }),
  });
};

const amountsIn = (page: string): string =>
  [...new Set(page.match(/\d[\d,]*\.\d\d(?![\d%])/g))].sort().join(' ');

/** The customer's page counts the scores under all of its contracts, and a report those under one. */
const satisfactionFaults = async (
  subject: Subject,
  contract: string,
  { health }: Overview,
  reported: number,
): Promise<Fault[]> => {
  const { world, vendor, customer, tickets } = subject;
  const surveys = await listAll<{ no: string }>(world, founderOf(vendor), `/v1/surveys?contract=${contract}`);
  const rated = tickets.filter(({ no }) => vendor.tickets.get(no)?.rating);
  const answers = [...customer.surveyScores.keys()];
  return [
    ...disagreement(subject, "the number of a customer's satisfaction scores", {
      tally: rated.length + answers.length,
      page: health?.signals.satisfaction.count ?? 0,
    }),
    ...disagreement(subject, "the number of a contract's satisfaction scores", {
      tally:
        rated.filter((one) => one.contract.id === contract).length +
        answers.filter((answer) => surveys.some(({ no }) => answer.startsWith(`${no} `))).length,
      report: reported,
    }),
  ];
};

/** As the report defines its figure. */
const isReported = ({ imported, run, uncovered }: ListedTicket): boolean => !imported && !run && !uncovered;

const reportFaults = async (subject: Subject, contract: string, overview: Overview): Promise<Fault[]> => {
  const { vendor, tickets } = subject;
  const period = recentPeriod();
  const file = (name: string): string => `/exports/${name}?contract=${contract}&period=${period}`;
  const report = await read<QuarterlyReport>(subject, file('quarterly.json'));
  const figure = (metric: string) => report.figures.find((one) => one.metric === metric);
  const sla = await read<{ result: { data: { rows: { kind: string; met: number }[] } } }>(
    subject,
    trpcPath('sla.report', { contract, period }),
  );
  const opened = tickets.filter(
    (one) => one.contract.id === contract && isReported(one) && one.openedAt >= period.slice(0, 10),
  );
  const faults = [
    ...disagreement(subject, 'the number of opened tickets', {
      list: opened.length,
      report: figure('tickets-opened')?.value ?? 0,
    }),
    ...disagreement(subject, 'the number of SLA targets that were met', {
      slaReport: sum(sla.result.data.rows.filter(({ kind }) => kind === 'sla').map(({ met }) => met)),
      report: figure('sla-attainment')?.of?.part ?? 0,
    }),
  ];
  if (vendor.isTallied)
    faults.push(
      ...(await satisfactionFaults(subject, contract, overview, figure('satisfaction')?.of?.whole ?? 0)),
    );
  for (const name of ['quarterly.html', 'statement.html'])
    faults.push(
      ...disagreement(subject, `an amount in ${name}`, {
        chinese: amountsIn(await textOf(subject, `${file(name)}&lang=zh-CN`)),
        english: amountsIn(await textOf(subject, `${file(name)}&lang=en`)),
      }),
    );
  for (const { key, count } of report.faults.byModule) {
    const known = tickets.filter(
      ({ module, sources }) => module === key && sources.module !== 'unknown',
    ).length;
    if (vendor.modules.includes(key) && count > known)
      faults.push({
        rule: 'unknown',
        what: 'a report counts tickets under a module that nobody named',
        detail: `${contract}: ${count} under ${key}, of which ${known} are known`,
      });
  }
  return faults;
};

const inventedTerms = async (subject: Subject, contract: string): Promise<Fault[]> => {
  if (!subject.customer.lacksTerms) return [];
  const { items } = await read<{ items: { service: string }[] }>(
    subject,
    `/v1/contracts/${contract}/entitlements`,
  );
  const { services = {} } = await read<{ services?: object }>(subject, `/v1/contracts/${contract}`);
  const promised = [...items.map(({ service }) => service), ...Object.keys(services)];
  const what = 'a contract promises services that nobody entered';
  return promised.length === 0 ? [] : [{ rule: 'unknown', what, detail: `${contract}: ${promised}` }];
};

/** A duplicate goes along with the ticket into which it was merged. */
const isRefiled = ({ refiledAs, mergedInto }: ListedTicket, listed: readonly ListedTicket[]): boolean =>
  refiledAs !== undefined || listed.some((one) => one.no === mergedInto && isRefiled(one, listed));

export const figureFaults = async (
  world: World,
  vendor: Vendor,
  listed: readonly ListedTicket[],
): Promise<Fault[]> => {
  const faults: Fault[] = [];
  for (const customer of vendor.customers) {
    const tickets = listed.filter((one) => one.customer === customer.id && !isRefiled(one, listed));
    const subject = { world, vendor, customer, tickets };
    const overview = await read<Overview>(subject, `/v1/customers/${customer.id}`);
    faults.push(...(await moneyFaults(subject)), ...(await countFaults(subject)));
    for (const { id } of overview.contracts.filter(({ isInForce }) => isInForce))
      faults.push(...(await reportFaults(subject, id, overview)), ...(await inventedTerms(subject, id)));
  }
  return faults;
};
