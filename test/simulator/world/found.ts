/** Sets up a small vendor through `perennial init` and the API. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { JsonObject } from '../json.ts';
import { feeAmount } from '../markers.ts';
import { noteFees, tallyContacts } from '../perform/tally.ts';
import { day, instant } from '../times.ts';
import { acceptInvitation } from './accounts.ts';
import { call, listAll, post } from './client.ts';
import { quickContract } from './contract.ts';
import {
  addPerson,
  type Customer,
  founderOf,
  newCustomer,
  newVendor,
  type Person,
  type Vendor,
  type World,
} from './model.ts';

export type Founding = {
  id: string;
  name: string;
  /** Each member of staff besides the founder, as `[id, name, ...roles]`. */
  staff: [string, string, ...string[]][];
  /** How many customers only fill the lists. */
  idleCustomers: number;
};

export const supportAddress = ({ id }: Vendor): string => `support@${id}.example`;
export const mailServer = 'mx.vendor.example';
export const installedVersion = '8.1';

const reason = '开通账号';
const yearAhead = (): string => instant(300 * 24 * 60);

/** 高峰 is also the name of a member of staff, and two clerks are called 王芳. */
const clerks = ['王芳', '王芳', '高峰', '刘洋', '陈静', '赵磊', '黄燕', '吴刚', '徐娜', '朱军'];

export const putRows = (
  world: World,
  vendor: Vendor,
  register: string,
  rows: JsonObject[],
): Promise<unknown> =>
  call(world, founderOf(vendor), `/v1/registers/${register}`, { method: 'PUT', json: { rows, reason } });

const giveAccount = async (world: World, person: Person, roles: string[]): Promise<void> => {
  const { id, vendor } = person;
  const founder = founderOf(vendor);
  const { url } = await post<{ url: string }>(world, founder, `/v1/people/${id}/invite`, {
    reason,
    showLink: true,
  });
  const expiresAt = yearAhead();
  const training = { person: id, course: 'signing', version: '1', date: instant(-60), expiresAt };
  await post(world, founder, '/v1/training', training);
  for (const role of roles) await post(world, founder, `/v1/people/${id}/roles`, { role, expiresAt, reason });
  await acceptInvitation(world, person, url);
  if (!person.token) throw new Error(`${person.email} could not accept the invitation`);
};

const addUser = async (world: World, person: Person, roles: string[]): Promise<void> => {
  const { id, name, email, customer, vendor } = person;
  await putRows(world, vendor, 'people', [{ id, name, contacts: { email }, ...(customer && { customer }) }]);
  await giveAccount(world, person, roles);
};

/** `terms` are further fields of the form. */
const addCustomer = async (world: World, vendor: Vendor, id: string, name: string, terms: JsonObject) => {
  const plant = `${id}-a`;
  await post(world, founderOf(vendor), '/v1/customers', {
    id,
    name,
    site: plant,
    siteName: `${name}一厂`,
    ...terms,
  });
  return newCustomer(id, [plant]);
};

const addContact = async (
  world: World,
  vendor: Vendor,
  customer: string,
  name: string,
  flags: JsonObject = {},
) => {
  const email = `user${vendor.people.length}@${customer}.${vendor.id}.example`;
  const path = `/v1/customers/${customer}/people`;
  const json = { name, email, ...flags };
  tallyContacts(vendor, customer, await post(world, founderOf(vendor), path, json));
};

const addPortalUser = (world: World, vendor: Vendor, customer: string, name: string, role: string) => {
  const id = `${role}-${customer}`;
  const email = `${role}@${customer}.${vendor.id}.example`;
  const person = addPerson(vendor, { id, name, email, customer });
  person.isOwner = role === 'customer-owner';
  return addUser(world, person, [role]);
};

/** In yuan. */
const newFee = (world: World, vendor: Vendor, customer: string): number => {
  const fee = feeAmount(world.markers.size);
  noteFees(world, `${fee}`, founderOf(vendor), [customer]);
  return fee;
};

const term = (daysAgo: number, fee: number): JsonObject => ({
  from: day(-daysAgo).replace(/02-29$/, '02-28'),
  fee: `${fee}`,
});

/** Two plants, ten clerks without accounts, and an owner who reads only mail. */
const addOrdinaryCustomer = async (world: World, vendor: Vendor): Promise<Customer> => {
  const terms = { plan: '金牌', ...term(200, newFee(world, vendor, 'kh-1')) };
  const customer = await addCustomer(world, vendor, 'kh-1', '瑞康医疗器械', terms);
  await putRows(world, vendor, 'sites', [{ id: 'kh-1-b', name: '瑞康医疗器械二厂', customer: 'kh-1' }]);
  await addContact(world, vendor, 'kh-1', '马丽', { isOwner: true, isContact: true });
  for (const name of clerks) await addContact(world, vendor, 'kh-1', name);
  await addPortalUser(world, vendor, 'kh-1', '林涛', 'customer');
  return { ...customer, sites: [...customer.sites, 'kh-1-b'] };
};

/** Its contract is about to end, and its site is upgraded by hand. */
const addQuickCustomer = async (world: World, vendor: Vendor): Promise<Customer> => {
  const id = 'kh-2';
  const site = { customer: id, installed: [{ product: 'erp', version: installedVersion }] };
  const maintenance = { extra: [{ from: instant(-60), to: instant(24 * 60) }] };
  await putRows(world, vendor, 'customers', [{ id, name: '安泰生物科技' }]);
  await putRows(world, vendor, 'sites', [
    { ...site, id: 'kh-2-a', name: '安泰苏州工厂', maintenance },
    { ...site, id: 'kh-2-test', name: '安泰测试环境', staging: true },
  ]);
  await post(world, founderOf(vendor), '/v1/contracts', quickContract(id, newFee(world, vendor, id)));
  await addPortalUser(world, vendor, id, '许峰', 'customer-owner');
  await addPortalUser(world, vendor, id, '韩梅', 'customer');
  await addContact(world, vendor, id, '邓超', { isContact: true });
  return newCustomer(id, ['kh-2-a']);
};

const addCustomerWithoutTerms = async (world: World, vendor: Vendor): Promise<Customer> => {
  const customer = await addCustomer(
    world,
    vendor,
    'kh-3',
    '博远医用材料',
    term(120, newFee(world, vendor, 'kh-3')),
  );
  await addContact(world, vendor, 'kh-3', '曹敏', { isOwner: true });
  await addPortalUser(world, vendor, 'kh-3', '彭飞', 'customer');
  return { ...customer, lacksTerms: true };
};

const openMailGateway = async (world: World, vendor: Vendor): Promise<string> => {
  const founder = founderOf(vendor);
  const settings = { address: supportAddress(vendor), trustedServers: [mailServer] };
  const json = { kind: 'email-gateway', name: '服务邮箱', settings };
  await call(world, founder, '/v1/channels/support', { method: 'PUT', json });
  const key = { name: '邮件网关', role: 'agent', channel: 'support', expiresAt: yearAhead() };
  return (await post<{ secret: string }>(world, founder, '/v1/keys', key)).secret;
};

/** `cli` is the command line that runs `perennial` on the stack's data. */
export const foundVendor = async (world: World, cli: string[], founding: Founding): Promise<void> => {
  const { id, name, staff, idleCustomers } = founding;
  const vendor = newVendor(id);
  world.vendors.push(vendor);
  const founder = addPerson(vendor, { id: '', name: '周敏', email: `founder@${id}.example` });
  const init = `init --small-team --vendor ${id} --name ${name} --admin-name 周敏 --admin-email ${founder.email} --json`;
  const { stdout } = await promisify(execFile)(process.execPath, [...cli, ...init.split(' ')]);
  await acceptInvitation(world, founder, (JSON.parse(stdout) as { invitation: string }).invitation);
  founder.id = (await call<{ id: string }>(world, founder, '/v1/me')).id;
  await post(world, founder, '/v1/vendor/settings', { idleMinutes: 480, reason });
  for (const [login, fullName, ...roles] of staff)
    await addUser(
      world,
      addPerson(vendor, { id: login, name: fullName, email: `${login}@${id}.example` }),
      roles,
    );

  for (const add of [addOrdinaryCustomer, addQuickCustomer, addCustomerWithoutTerms])
    vendor.customers.push(await add(world, vendor));
  for (let i = 4; i < 4 + idleCustomers; i += 1)
    await addCustomer(world, vendor, `kh-${i}`, `恒润第${i}分公司`, { plan: '标准', ...term(8 * i, 60_000) });
  // The product does not know this person.
  addPerson(vendor, { id: '', name: '郑洁', email: `visitor@mail.${id}.example`, customer: 'none' });
  await post(world, founder, '/v1/request-types', { name: '咨询', type: 'question' });
  vendor.gatewayKey = await openMailGateway(world, vendor);
  vendor.modules = (await listAll<{ id: string }>(world, founder, '/v1/registers/modules')).map(
    (one) => one.id,
  );
};
