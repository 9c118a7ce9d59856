/** People of two customers and the vendor's signers, with keys that last for years of skipped time. */
import { registers } from '@perennial/domain/customers/register/schema';
import { systemActor } from '@perennial/domain/scope/rules';
import { sweepSurveys } from '../quality/survey/actions/sweep.ts';
import { sweepTraining } from '../quality/training/actions/sweep.ts';
import { openSigners } from './signers.ts';

export const day = 86_400_000;

export const openLearners = async () => {
  const signers = await openSigners();
  const { world } = signers;
  const { store, clock } = world;
  const system = { tenant: 'north', actor: systemActor, requestId: 'test' };
  const secrets = new Map();
  const person = async (id, role, customer?, more = {}) => {
    const contacts = { email: `${id}@${customer ?? 'vendor'}.example` };
    const row = registers.people.parse({
      id,
      name: `Printed ${id}`,
      roles: [role],
      customer,
      locale: 'en',
      contacts,
      ...more,
    });
    await store.registers.put(system, 'people', [row], 'as agreed');
    const key = {
      role,
      ...(customer && { customer, authorised: { by: 'owen', at: clock.now } }),
      person: id,
      name: id,
      expiresAt: clock.now + 9_000 * day,
    };
    secrets.set(id, (await store.keys.create(system, key)).secret);
  };
  for (const [id, role] of Object.entries({ ann: 'engineer', mei: 'engineer', lei: 'lead', qiu: 'qa' }))
    await person(id, role);
  await person('owen', 'customer-owner', 'acme');
  await person('ada', 'customer', 'acme', { roles: ['business-user'] });
  await person('abe', 'customer', 'acme', { roles: ['administrator'] });
  await person('bo', 'customer-owner', 'bohai');
  await person('bea', 'customer', 'bohai', { roles: ['business-user'] });

  const call = (as, method, path, body?, key?) =>
    world.as(undefined, method, `/v1/${path}`, {
      body,
      key,
      headers: { authorization: `Bearer ${secrets.get(as)}` },
    });
  const upload = (as, path, raw) =>
    world.as(undefined, 'POST', `/v1/${path}`, {
      raw,
      type: 'text/csv',
      headers: { authorization: `Bearer ${secrets.get(as)}` },
    });
  const get = (as, path) => call(as, 'GET', path);
  const post = (as, path, body = {}, key?) => call(as, 'POST', path, body, key);
  /** A POST that must succeed. */
  const create = async (as, path, body?) => {
    const { status, json, text } = await post(as, path, body);
    if (status >= 300) throw new Error(`POST ${path} returned ${status}: ${text}`);
    return json;
  };
  /** Signs the approval that the document waits for. */
  const sign = async (as, no, body = {}) => {
    // A one-time code counts once.
    clock.now += 60_000;
    const { waitsFor } = (await get('ann', `documents/${no}`)).json.revisions.at(-1);
    await signers.begin(waitsFor);
    const challenge = await post(as, `approvals/${waitsFor}/challenge`, body);
    return challenge.status === 200
      ? post(as, `approvals/${waitsFor}/sign`, signers.answerTo(challenge.json, as))
      : challenge;
  };
  const approve = async (no) => {
    await post('ann', `documents/${no}/submit`);
    await sign('lei', no);
    await sign('qiu', no);
    return no;
  };
  const draft = async (fields = {}) =>
    (
      await post('ann', 'documents', {
        title: 'Stock manual',
        type: 'manual',
        text: '# Count\nTwice.',
        ...fields,
      })
    ).json.no;
  const revise = async (no, fields = {}) => {
    await post('ann', `documents/${no}/draft`, {
      text: 'Three times.',
      summary: 'Count more often',
      ...fields,
    });
    await approve(no);
  };
  /** The state of each person in a document or course. */
  const states = async (item, query = '', as = 'qiu') =>
    Object.fromEntries(
      (await get(as, `competence?item=${item}${query}`)).json.items.map((one) => [one.person, one.state]),
    );
  const logger = {
    warn: ({ err }) => {
      throw err;
    },
  };
  const sweep = async () => {
    const deps = { store, now: () => clock.now, logger, consoleUrl: 'http://intake' };
    await sweepTraining(deps);
    await sweepSurveys(deps);
  };
  /** Oldest first. */
  const mail = async (about) =>
    (await store.deliveries.list(system, { ticket: about, limit: 200 })).items.reverse();
  return {
    world,
    store,
    clock,
    system,
    person,
    call,
    upload,
    get,
    post,
    create,
    sign,
    approve,
    draft,
    revise,
    states,
    sweep,
    mail,
    close: signers.close,
  };
};
