/** What people enter into the fields that are not free text, by the field's name. */
import { isObject, type JsonObject, textAt } from '../json.ts';
import { relative } from '../times.ts';
import { send } from '../world/client.ts';
import type { Person } from '../world/model.ts';
import { type Filler, offered, type Scene } from './scene.ts';
import { upgradeFields } from './upgrades.ts';

const isPresent = ({ isErased }: Person): boolean => !isErased;

/** Now and then the wrong one. */
const customerOf = ({ dice, customer, person }: Scene) =>
  (dice.chance(6) && !person.customer && dice.pick(person.vendor.customers)) || customer;

const clerkOf = (scene: Scene): Person | undefined => {
  const { id } = customerOf(scene);
  return scene.dice.pick(scene.person.vendor.people.filter((one) => one.customer === id && isPresent(one)));
};

const staffId: Filler = ({ dice, person }) =>
  dice.pick(person.vendor.people.filter((one) => !one.customer && one.account && isPresent(one)))?.id;

/** The stack's mail server refuses it. */
const mistyped = 'mistyped@customer.invalid';

const requester: Filler = (scene) => {
  const caller = scene.person.customer ? scene.person : clerkOf(scene);
  if (caller && !scene.person.customer && scene.dice.chance(15))
    return { name: caller.name, email: mistyped };
  // A caller often leaves no address.
  return caller && { name: caller.name, ...(scene.dice.chance(85) && { email: caller.email }) };
};

const newAddress: Filler = ({ dice, person: { vendor }, customer }) =>
  `user${dice.marker().slice(2)}@${customer.id}.${vendor.id}.example`;

const ticketNo: Filler = async (scene) => {
  const tickets = await offered(scene, `/v1/tickets?customer=${customerOf(scene).id}&limit=8`);
  return scene.dice.pick(tickets.filter(({ no }) => no !== scene.record.no))?.no;
};

const fromList =
  (path: string | ((scene: Scene) => string), field = 'no'): Filler =>
  async (scene) =>
    scene.dice.pick(await offered(scene, typeof path === 'string' ? path : path(scene)))?.[field];

export const contractOf = async (scene: Scene): Promise<JsonObject | undefined> =>
  scene.dice.pick(
    (await offered(scene, '/v1/contracts')).filter(({ customer }) => customer === scene.customer.id),
  );

const ofRecord =
  (list: string, field?: string): Filler =>
  ({ dice, record }) => {
    const item = dice.pick(Array.isArray(record[list]) ? record[list] : []);
    return field ? textAt(item, field) : item;
  };

const offeredChoice =
  (command: string): Filler =>
  ({ dice, record: { offer } }) => {
    const choices = isObject(offer) && isObject(offer.choices) ? offer.choices[command] : undefined;
    return Array.isArray(choices) ? dice.pick(choices) : undefined;
  };

/** A scan or a photograph. */
const uploadedFile: Filler = async ({ world, person, dice }) => {
  const request = {
    method: 'POST',
    body: dice.text(),
    headers: { 'Content-Type': 'application/octet-stream' },
  };
  return textAt((await send(world, person, '/v1/attachments?name=scan.txt', request)).json, 'sha256');
};

const yuan: Filler = ({ dice }) => dice.between(1, 400) * 5_000;
const smallNumber: Filler = ({ dice }) => dice.between(1, 5);
const pastDay: Filler = ({ dice }) => relative('day', -dice.between(0, 20));
const futureDay: Filler = ({ dice }) => relative('day', dice.between(1, 20));
const pastTime: Filler = ({ dice }) => relative('minute', -dice.between(1, 30));
const futureTime: Filler = ({ dice }) => relative('minute', dice.between(60, 48 * 60));
const leftOut: Filler = () => undefined;
const personName: Filler = ({ dice }) => dice.pick(['王芳', '张伟', '李娜', '刘强']);
const nextYear: Filler = () => relative('minute', 300 * 24 * 60);

/** Optional fields that are never filled in, unless a route has its own filler for them. */
const omittedFields =
  `id from to since window timeZone locale currency extraDay taxNumber attachments fields group
  seenSeq planId product showLink erase keep includes only targets options used delivered recordsFrom balance discount
  invoiced ownersTrainedOn wholeSystem targetPercent`.split(/\s+/);

/** A key is a field's name, or the end of a route or the name of a step, followed by one. The longest key applies. */
export const fillers: Record<string, Filler> = {
  'site': (scene) => scene.dice.pick(customerOf(scene).sites),
  'sites': leftOut,
  'module': ({ dice, person }) => dice.pick(person.vendor.modules.slice(0, 4)),
  'customer': (scene) => customerOf(scene).id,
  'customers': (scene) => [scene.customer.id],
  'contract': async (scene) => (await contractOf(scene))?.id,
  'contracts': async (scene) => [(await contractOf(scene))?.id ?? ''],
  'ticket': ticketNo,
  'tickets': ticketNo,
  'into': ticketNo,
  'unlink ticket': ofRecord('linked'),
  'incident': fromList('/v1/major-incidents'),
  'reply': fromList('/v1/saved-replies'),
  'macro': fromList('/v1/saved-replies'),
  'key': fromList('/v1/inbox', 'key'),
  'dismiss key': async (scene) =>
    (await offered(scene, '/v1/inbox')).find(({ action }) => action === 'read')?.key,
  'none': ({ dice }) => (dice.chance(20) ? dice.text() : undefined),
  'no': fromList(({ path }) => path.replace(/\/[\w-]+$/, '')),
  'report': fromList(({ path }) => path.replace(/corrections$/, 'signed-reports'), 'report'),
  'amendments/request version': fromList(({ path }) => path.replace(/\/request$/, ''), 'version'),
  'signature': ({ record: { signatures }, person }) =>
    textAt(
      Array.isArray(signatures)
        ? signatures.find((one) => isObject(one) && textAt(one.by, 'id') === person.id)
        : undefined,
      'id',
    ),
  'attach-clock clock': offeredChoice('attach-clock'),
  'stop-clock clock': offeredChoice('stop-clock'),
  'answer value': leftOut,
  'retype type': offeredChoice('retype'),
  'priority level': offeredChoice('priority'),
  'messages': () => 1,
  'requester': requester,
  'assignee': staffId,
  'mentions': staffId,
  'watch add': staffId,
  'watch remove': ofRecord('watchers'),
  'handover to': staffId,
  'delegate to': staffId,
  'surveys owner': staffId,
  'survey-plans/{id} owner': staffId,
  'annual-reviews owner': staffId,
  'tag add': ({ dice }) => dice.marker(),
  'tag remove': ofRecord('tags'),
  'tags': () => '回访',
  'resend address': () => mistyped,
  'dismiss address': () => mistyped,
  'resend to': leftOut,
  'cc add': (scene) => clerkOf(scene)?.email,
  'cc remove': ofRecord('cc'),
  'person': (scene) => clerkOf(scene)?.id,
  'people': (scene) => clerkOf(scene)?.id,
  'training person': staffId,
  'course': () => 'signing',
  'training version': () => '1',
  'training date': pastTime,
  'people email': newAddress,
  'people/{person} email': newAddress,
  'ownerEmail': newAddress,
  'email': leftOut,
  'name': personName,
  'names': personName,
  'ownerName': personName,
  'customers name': ({ dice }) => `嘉禾${dice.between(1, 99_999)}号医疗`,
  'customers site': leftOut,
  'service-plans/contracts from': ({ dice }) => relative('day', dice.pick([-800, 25, 400]) ?? 0),
  'requestType': leftOut,
  'set-fields requestType': fromList('/v1/request-types'),
  'customers from': () => relative('day', -30),
  'siteName': () => '总部',
  'phone': () => '13800138000',
  'roles role': ({ dice, record }) =>
    record.customer
      ? dice.pick(['customer', 'customer', 'customer-owner'])
      : dice.pick(['agent', 'engineer', 'lead']),
  'delegate role': ({ dice }) => dice.pick(['lead', 'lead', 'qa']),
  'verify checks': ({ dice }) =>
    ['function', 'data', 'regression'].map((kind) => ({
      kind,
      result: dice.chance(88) ? 'pass' : 'fail',
      note: dice.text(),
    })),
  'propose-fix rollback': ({ dice }) => ({ instructions: dice.text() }),
  'fix rollback': ({ dice }) => ({ instructions: dice.text() }),
  'plan': ({ dice }) => dice.pick(['金牌', '标准']),
  'respond plan': ({ dice }) => `先恢复配置，再逐项核对 ${dice.marker()}`,
  'annual-reviews plan': leftOut,
  'sha256': uploadedFile,
  'sla': () => '标准',
  'period': ({ dice }) => relative('quarter', -dice.between(0, 2)),
  'account': leftOut,
  'payee account': () => '6222021102003456789',
  'fee': ({ dice, operation }) => (operation.path.endsWith('/renewal') ? dice.fee() * 100 : `${dice.fee()}`),
  'amount': yuan,
  'price': yuan,
  'paid': yuan,
  'nextFee': leftOut,
  'allocation': async (scene) => [{ contract: (await contractOf(scene))?.id ?? '', amount: 5_000 }],
  'hours': smallNumber,
  'rating': smallNumber,
  'option': ({ dice }) => dice.between(1, 2),
  'openDays': smallNumber,
  'paidOn': pastDay,
  'heldOn': pastDay,
  'date': pastDay,
  'moneyOn': () => relative('day', -100),
  'outside-work on': pastDay,
  'dueOn': futureDay,
  'reportedAt': pastTime,
  'log-work to': () => relative('minute', 0),
  'log-work from': () => relative('minute', -1),
  'by': futureTime,
  'until': futureTime,
  'expiresAt': nextYear,
  'approvals subject': async (scene) => ({ type: 'ticket', id: (await ticketNo(scene)) ?? '' }),
  'gate': () => 'review',
  'approvals policy': ({ dice }) =>
    dice.pick(['standard-change', 'emergency-change', 'two-of-three', 'change']),
  'hash': ({ dice }) => `${dice.between(1, 9)}`.repeat(64),
  'record': ({ dice, operation }) => ({
    ...(operation.path === '/v1/approvals' && { type: 'plan', id: '方案' }),
    version: operation.path === '/v1/approvals' ? 1 : 2,
    hash: `${dice.between(1, 9)}`.repeat(64),
  }),
  ...upgradeFields,
  ...Object.fromEntries(omittedFields.map((name) => [name, leftOut])),
};

/** Optional fields that people nearly always fill in, or that the product needs in most cases. */
export const usualFields = new Set(
  `text class changeRecord rollback add remove assignee incident levelReason reference email price names rating plan reason
  requester value customer invoice remember from requestType onPaper`.split(/\s+/),
);
