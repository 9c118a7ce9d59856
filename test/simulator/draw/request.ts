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

type Choice = { world: World; dice: Dice; person: Person };
type Target = { params: Record<string, string>; record: JsonObject };
type RequestStep = StepOf<'request'>;

/** Where a route's records are listed, if that is not the path before their parameter. */
const lists: Record<string, string> = {
  '/v1/people': '/v1/people/overview',
  '/v1/survey-plans': '/v1/contracts',
};

const idOf = (name: string, item: JsonObject): string | undefined => {
  if (item.product && item.version) return `${item.product}@${item.version}`;
  const id = name === 'site' ? item.site : (item.no ?? item.id);
  return id === undefined ? undefined : `${id}`;
};

const endedStates = ['closed', 'cancelled', 'aborted', 'rolled-back', 'withdrawn', 'expired', 'rejected'];

/** The founder, the first lead and QA stay, so that the work can go on. */
const mayChange = ({ people }: Vendor, item: JsonObject): boolean =>
  people.slice(0, 3).every(({ id }) => id !== item.id);

const isOfPlayers = ({ customers }: Vendor, list: string, item: JsonObject): boolean => {
  const customer = list === '/v1/customers' ? item.id : item.customer;
  return !customer || customers.some(({ id }) => id === customer);
};

/** Whether the list suggests that the action applies to this record. */
const suggests = (action: string, item: JsonObject): boolean => {
  if (Array.isArray(item.next)) return item.next.includes(action);
  if (action === 'reactivate') return item.status === 'deactivated';
  return !endedStates.includes(`${item.state}`) && !item.revokedAt && item.status !== 'deactivated';
};

const drawRecord = async (choice: Choice, list: string, action: string): Promise<JsonObject | undefined> => {
  const { dice, person } = choice;
  const path = /\/erase\/\w+$/.test(action) ? '/v1/erasures' : (lists[list] ?? list);
  const items = (await offered(choice, list === '/v1/customers' ? `${path}?limit=100` : path))
    .map((item) => (path === '/v1/erasures' ? { ...item, id: item.person ?? '' } : item))
    .filter(
      (item) =>
        isOfPlayers(person.vendor, list, item) && (list !== '/v1/people' || mayChange(person.vendor, item)),
    );
  const suggested = items.filter((item) => suggests(action.split('/').at(-1) ?? '', item));
  return dice.pick(suggested.length > 0 && dice.chance(90) ? suggested : items);
};

/** Undefined if the person is shown no record that the route could act on. */
const drawTarget = async (choice: Choice, { path }: Operation): Promise<Target | undefined> => {
  const target: Target = { params: {}, record: {} };
  for (const { 1: name = '', index } of path.matchAll(/\/\{(\w+)\}/g)) {
    const list = fillPath(path.slice(0, index), target.params);
    if (list.endsWith('/tasks')) {
      const { json } = await send(choice.world, choice.person, list);
      if (!isObject(json) || !isObject(json.task)) return undefined;
      return { params: { ...target.params, [name]: `${json.task.number}` }, record: json };
    }
    const record = await drawRecord(choice, list, path);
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
  const own = person.customer ?? textAt(record, 'customer') ?? record.id;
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

/** One of the newest tickets, and mostly a command that its page offers. */
export const drawTicketCommand = async (
  world: World,
  dice: Dice,
  vendor: Vendor,
): Promise<RequestStep | undefined> => {
  const tickets = await offered({ world, person: founderOf(vendor) }, '/v1/tickets?limit=10');
  const { no, customer } =
    dice.weighted(tickets, ({ state }) => (endedStates.includes(`${state}`) ? 1 : 6)) ?? {};
  const present = vendor.people.filter((one) => one.token && (!one.customer || one.customer === customer));
  const person = dice.weighted(present, ({ id }) => (['qian-hui', 'sun-qian'].includes(id) ? 1 : 4));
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
