/** Has outsiders read everything that they can. `send` checks each response. */
import { day } from '../times.ts';
import { call, routeOf, send } from '../world/client.ts';
import { founderOf, type Person, type Vendor, type World } from '../world/model.ts';
import { type Operation, takes } from '../world/openapi.ts';

export const recentPeriod = (): string => `${day(-2)}..${day(1)}`;

export const trpcPath = (procedure: string, input: object): string =>
  `/trpc/${procedure}?input=${encodeURIComponent(JSON.stringify(input))}`;

/** Each of these takes seconds, and `/auth` has no records. */
const isSkipped = ({ path }: Operation): boolean =>
  !path.startsWith('/v1/') || /\/(verify|progress)$/.test(path);

const requiredQuery = ({ parameters }: Operation): string[] =>
  parameters.filter((one) => one.in === 'query' && one.required).map(({ name }) => name);

const isReadable = (operation: Operation): boolean =>
  operation.method === 'GET' && !isSkipped(operation) && requiredQuery(operation).length === 0;

/** The lists, and every route that begins with the path of a changed record. */
const pathsOf = (world: World, { touched }: Vendor): string[] =>
  [...world.operations.values()].filter(isReadable).flatMap((operation) => {
    const [, list, rest = ''] = /^(.*?)\/\{\w+\}(.*)$/.exec(operation.path) ?? [];
    const query = takes(operation, 'limit') ? '?limit=100' : '';
    if (list === undefined) return operation.path + query;
    const records = rest.includes('{') ? [] : [...touched].filter((path) => path.startsWith(`${list}/`));
    return records.map((path) => path + rest + query);
  });

const reportsOf = (contract: string): string[] => {
  const period = recentPeriod();
  const files = [
    'quarterly.html',
    'quarterly.json',
    'quarterly.xlsx',
    'quarterly.csv',
    'sla.xlsx',
    'statement.html',
  ];
  return [
    ...files.map((file) => `/exports/${file}?contract=${contract}&period=${period}`),
    ...['sla.report', 'reports.quarterly'].map((name) => trpcPath(name, { contract, period })),
  ];
};

/** The customer's page with its activity, and every list and export that can be filtered by the customer. */
const filteredBy = (world: World, customer: string): string[] => {
  const lists = [...world.operations.values()]
    .filter((one) => isReadable(one) && takes(one, 'customer') && !one.path.includes('{'))
    .flatMap((operation) => {
      const path = `${operation.path}?customer=${customer}`;
      const states = operation.path.startsWith('/v1/ticket') ? ['closed', 'cancelled'] : [];
      return [path, ...states.map((state) => `${path}&state=${state}`)];
    });
  return [`/v1/customers/${customer}`, trpcPath('tickets.list', { customer }), ...lists];
};

/** Looks for the newest texts by their markers. */
const searchesOf = ({ markers }: World, vendor: Vendor): string[] =>
  [...markers]
    .filter(
      ([, { author, isInternal, tickets }]) =>
        author.vendor === vendor && (isInternal || tickets.some((one) => one.refiledAt)),
    )
    .slice(-10)
    .flatMap(([word]) => [`/v1/search?q=${word}`, `/v1/lookup?q=${word}`]);

const checkSearch = (world: World, reader: Person, path: string, text: string): void => {
  // A hit betrays the text even if its snippet leaves the word out.
  const word = /\?q=(\w+)$/.exec(path)?.[1] ?? '';
  const marker = world.markers.get(word);
  if (marker?.isInternal && reader.customer && text.includes('"no"'))
    world.report({
      rule: 'readers',
      what: `a customer's search finds ${marker.typedInto}`,
      detail: `${reader.email} finds ${word} of step ${marker.step}: ${text}`,
    });
};

/** Of the records of one kind that a reader cannot open, this many are also tried through their other routes. */
const hiddenRecordsTried = 5;

/** Returns a function that reads a vendor's data. It remembers which routes each reader is refused. */
export const browser = (world: World): ((vendor: Vendor) => Promise<void>) => {
  const forbidden = new Set<string>();
  const read = async (reader: Person, paths: readonly string[]): Promise<void> => {
    const hidden: string[] = [];
    // A record's own path comes before those of its parts.
    for (const path of paths.toSorted()) {
      const route = `${reader.email} ${reader.changedAt} ${routeOf(path)}`;
      const record = /^\/v1\/[\w-]+\/[^/?]+/.exec(path)?.[0];
      const rank = hidden.filter((one) => routeOf(one) === routeOf(record ?? '')).indexOf(record ?? '');
      if ((forbidden.has(route) && path.startsWith('/v1/')) || rank >= hiddenRecordsTried) continue;
      const { status, text } = await send(world, reader, path);
      if (status === 403) forbidden.add(route);
      if (status === 404 && path === record) hidden.push(path);
      if (status === 200) checkSearch(world, reader, path, text);
    }
  };
  return async (vendor) => {
    const founder = founderOf(vendor);
    const { items: contracts } = await call<{ items: { id: string; customer: string }[] }>(
      world,
      founder,
      '/v1/contracts',
    );
    const common = [...pathsOf(world, vendor), ...searchesOf(world, vendor), trpcPath('tickets.board', {})];
    const customers = vendor.people.filter(({ customer, token }) => customer && token);
    await Promise.all(
      customers.map((reader) => {
        const own = contracts.filter(({ customer }) => customer === reader.customer);
        const bundle = `/v1/audit/export?period=${day(0).slice(0, 4)}`;
        return read(reader, [...common, ...own.flatMap(({ id }) => reportsOf(id)), bundle]);
      }),
    );
    // Staff may read all of their vendor's text, so this finds server errors, the other vendor's, and leaking filters.
    const withTickets = new Set([...vendor.tickets.values()].map(({ customer }) => customer));
    await read(founder, [...common, ...[...withTickets].flatMap((id) => filteredBy(world, id))]);
    vendor.touched.clear();
  };
};
