import { registers } from '@perennial/domain/customers/register/schema';
import { readYaml as parse, yamlOf as stringify } from '@perennial/domain/input/yaml/edit';
import { vendorOf } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import mongoose from 'mongoose';
import { afterAll, expect, test } from 'vitest';

const uri = freshDatabase();
const store = openStore({ uri });
const client = new mongoose.mongo.MongoClient(uri);
const db = client.db();
const { vendors } = store.identity;
afterAll(() => Promise.all([store.close(), client.close()]));

const scopeOf = (tenant) => vendorOf({ tenant, requestId: 'test' });
const addVendor = async (tenant) => {
  await store.ensureIndexes();
  await store.registers.put(scopeOf(tenant), 'customers', [
    registers.customers.parse({ id: 'a', name: 'A' }),
  ]);
};
const migrate = async () => {
  await db.collection('storeInfo').updateOne({}, { $set: { format: 10 } });
  await store.ensureIndexes();
};
const former = {
  mailEveryStep: true,
  portalCodes: false,
  confirmByMail: false,
  shortMenu: false,
  optionalReasons: false,
};
const safe = { feeVisibleTo: 'owner', subscribeContacts: false };
const open = { feeVisibleTo: 'everybody', subscribeContacts: true };

test('an older vendor keeps what it ran on, except the two defaults that showed too much', async () => {
  for (const tenant of ['unset', 'hotline', 'chosen']) await addVendor(tenant);
  // Setting the hotline stored all defaults of that release too.
  await vendors.changeSettings(scopeOf('hotline'), { hotline: '400 100', reason: 'test' });
  const row = { id: 'settings', hotline: '400 100', ...former, ...open };
  await db.collection('registers').updateOne({ _id: 'hotline/vendor-settings/settings' }, { $set: { row } });
  await vendors.changeSettings(scopeOf('chosen'), { ...open, reason: 'test' });
  for (const _ of [1, 2]) {
    await migrate();
    expect(await vendors.settings('unset')).toMatchObject({ ...former, ...safe });
    expect(await vendors.settings('hotline')).toMatchObject({ ...former, ...safe, hotline: '400 100' });
    expect(await vendors.settings('chosen')).toMatchObject({ ...open, portalCodes: true });
    expect(await db.collection('audit').countDocuments({ stream: 'vendor-settings/unset' })).toBe(1);
  }
  await addVendor('new');
  expect(await vendors.settings('new')).toMatchObject({ ...safe, mailEveryStep: false, portalCodes: true });
  expect(await store.identity.clerks.tenants()).toEqual(['chosen', 'new']);
});

test('an older ticket rule keeps its way of matching', async () => {
  await addVendor('rules');
  const rule = { name: 'MES', on: ['opened'], conditions: {}, actions: {}, active: true, openedAt: 0 };
  await store.ticketRules.create(scopeOf('rules'), rule);
  await store.ticketRules.create(scopeOf('rules'), { ...rule, subject: 'event', wholeWords: true });
  await migrate();
  expect((await store.ticketRules.list(scopeOf('rules'))).items).toMatchObject([
    { subject: 'ticket', wholeWords: false },
    { subject: 'event', wholeWords: true },
  ]);
});

test.each([
  [true, 'migrate'],
  [false, '# Migrates all of $PERENNIAL_DATABASES itself.\nmigrate'],
])('a product with eachDatabase: %s keeps its behaviour without that setting', async (eachDatabase, run) => {
  const tenant = `each-${eachDatabase}`;
  const file = { product: 'erp', commands: { migrate: { run: 'migrate', eachDatabase } } };
  const text = `# Ours\n${stringify(file)}`;
  const product = { id: 'erp', rev: 1, hash: 'old', text, file };
  await db.collection('products').insertOne({ _id: `${tenant}/erp`, tenant, product });
  await migrate();
  const { product: after } = await db.collection('products').findOne({ tenant });
  const expected = { product: 'erp', commands: { migrate: { run } } };
  expect([after.file, parse(after.text), after.text.split('\n')[0]]).toEqual([expected, expected, '# Ours']);
});
