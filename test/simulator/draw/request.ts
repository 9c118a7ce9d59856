/** Chooses a request among the records and actions that the product offers to a person. */
import { isObject, type JsonObject, textAt } from '../json.ts';
import type { StepOf } from '../steps.ts';
import { send } from '../world/client.ts';
import { founderOf, type Person, type Vendor, type World } from '../world/model.ts';
import { fillPath, type Operation, takes } from '../world/openapi.ts';
import { drawBody } from './body.ts';
import type { Dice } from './dice.ts';
import { isTicketCommand, weightOf, writingRoutes } from './routes.ts';
import { offered } from './scene.ts';
import { endedStates, isFilled, suggests } from './suggestions.ts';

type Choice = { world: World; dice: Dice; person: Person };
type Target = { params: Record<string, string>; record: JsonObject };
type RequestStep = StepOf<'request'>;

/** Where a route's records are listed, if that is not the path before their parameter. */
const lists: Record<string, string> = {
  '/v1/people': '/v1/people/overview',
  '/v1/inbound': '/v1/inbound?outcome=triage',
  '/v1/survey-plans': '/v1/contracts',
};

const idOf = (name: string, item: JsonObject): string | undefined => {
  if (item.product && item.version) return `${item.product}@${item.version}`;
  const id = name === 'site' ? item.site : (item.no ?? item.id);
  return id === undefined ? undefined : `${id}`;
};

/** The founder, the first lead, QA, the owner who signs upgrades and the site's contact stay, so that the work can go on. */
export const mayChange = ({ people }: Vendor, { id, sites }: JsonObject): boolean =>
  id !== 'customer-owner-kh-2' && !isFilled(sites) && people.slice(0, 3).every((one) => one.id !== id);

const isOfPlayers = ({ customers }: Vendor, list: string, item: JsonObject): boolean => {
  const customer = list === '/v1/customers' ? item.id : item.customer;
  return !customer || customers.some(({ id }) => id === customer);
};

/** Now and then one to which the action does not apply. */
const drawRecord = async (
  choice: Choice,
  list: string,
  action: string,
  parameter: string,
): Promise<JsonObject | undefined> => {
  const { dice, person } = choice;
  const path = /\/erase\/\w+$/.test(action) ? '/v1/erasures' : (lists[list] ?? list);
  const items = (await offered(choice, list === '/v1/customers' ? `${path}?limit=100` : path))
    .map((item) => (path === '/v1/erasures' ? { ...item, id: item.person ?? '' } : item))
    .filter(
      (item) =>
        isOfPlayers(person.vendor, list, item) &&
        (!list.endsWith('/people') || mayChange(person.vendor, item)),
    );
  return dice.pick(
    dice.chance(92) ? items.filter((item) => suggests(action, parameter, item, person)) : items,
  );
};

/** Undefined if the person is shown no record that the route could act on. */
const drawTarget = async (choice: Choice, { path }: Operation): Promise<Target | undefined> => {
  const target: Target = { params: {}, record: {} };
  for (const { 1: name = '', index } of path.matchAll(/\/\{(\w+)\}/g)) {
    const list = fillPath(path.slice(0, index), target.params);
    if (list.endsWith('/tasks')) {
      const { json } = await send(choice.world, choice.person, list);
      if (!isObject(json) || !isObject(json.task) || !isFilled(json.task.mayReport)) return undefined;
      return { params: { ...target.params, [name]: `${json.task.number}` }, record: json };
    }
    const record = await drawRecord(choice, list, path, name);
    const id = record && idOf(name, record);
    if (!record || !id) return undefined;
    target.params[name] = id;
    target.record = { ...target.record, ...record };
  }
  return target;
};

const fillIn = async (
  choice: Choice,
  operation: Operation,
  { params, record }: Target,
): Promise<RequestStep | undefined> => {
  const { dice, person } = choice;
  const { customers } = person.vendor;
  const own = person.customer ?? textAt(record, 'customer') ?? params.id;
  const customer =
    customers.find(({ id }) => id === own) ?? dice.pick([...customers, ...customers.slice(0, 2)]);
  if (!customer) return undefined;
  const body = await drawBody({
    ...choice,
    operation,
    customer,
    record,
    path: fillPath(operation.path, params),
  });
  if (operation.body && body === undefined) return undefined;
  return {
    kind: 'request',
    by: person.email,
    route: operation.route,
    params,
    ...(body !== undefined && { body }),
    ...(takes(operation, 'reason') && { reason: dice.text() }),
    ...(dice.chance(6) && { twice: true }),
  };
};

export const drawRequest = async (choice: Choice, operation: Operation): Promise<RequestStep | undefined> => {
  const target = await drawTarget(choice, operation);
  return target && fillIn(choice, operation, target);
};

type Offer = { commands: string[]; refile: boolean };

/** Tickets come faster than they are finished, so people also look at those that are further on. */
const laterStates = ['in-progress', 'approving', 'verifying', 'resolved'];

/** One of the newest tickets, and mostly a command that its page offers. */
export const drawTicketCommand = async (
  world: World,
  dice: Dice,
  vendor: Vendor,
): Promise<RequestStep | undefined> => {
  const filter = dice.chance(35) ? `&state=${dice.pick(laterStates)}` : '';
  const tickets = await offered({ world, person: founderOf(vendor) }, `/v1/tickets?limit=8${filter}`);
  const { no, customer, state } =
    dice.weighted(tickets, ({ state }) => (endedStates.includes(`${state}`) ? 1 : 6)) ?? {};
  const present = vendor.people.filter((one) => one.token && (!one.customer || one.customer === customer));
  const ofSide = (isCustomer: boolean): Person[] =>
    present.filter((one) => Boolean(one.customer) === isCustomer);
  const person = dice.weighted(ofSide(dice.chance(state === 'resolved' ? 60 : 12)), ({ id }) =>
    ['qian-hui', 'sun-qian'].includes(id) ? 1 : 4,
  );
  const shown = no && person ? (await send(world, person, `/v1/tickets/${no}`)).json : undefined;
  if (!person || !isObject(shown) || !shown.offer) return undefined;
  const { commands, refile } = shown.offer as Offer;
  const extras = commands.includes('updates')
    ? ['actions', 'actions/preview', 'apply-reply', ...(shown.level === 'P1' ? ['pagings/acknowledge'] : [])]
    : [];
  const names = [...commands, ...extras, ...(refile ? ['refile'] : [])];
  const all = writingRoutes(world).filter(isTicketCommand);
  const listed = all.filter(({ path }) => names.includes(path.replace('/v1/tickets/{no}/', '')));
  const operation = dice.weighted(dice.chance(95) ? listed : all, (one) => weightOf(world, one));
  return operation && fillIn({ world, dice, person }, operation, { params: { no: `${no}` }, record: shown });
};
