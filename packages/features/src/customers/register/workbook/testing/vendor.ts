import { expect } from 'vitest';
import { openWorld } from '../../../../testing/world.ts';

/** A vendor's lead on 2 January 2027, two days after the date of the ledger in this folder. */
export const openMovingVendor = async () => {
  const world = await openWorld();
  world.clock.now = Date.parse('2027-01-02T10:00:00+08:00');
  const key = await world.store.keys.create(world.scopeOf('administrator'), {
    name: 'later',
    role: 'lead',
    expiresAt: world.clock.now + 30 * 86_400_000,
  });
  world.secrets.lead = key.secret;
  const get = async (path) => (await world.as('lead', 'GET', `/v1/${path}`)).json;
  const post = async (path, body) =>
    (await world.as('lead', 'POST', `/v1/${path}`, { body, headers: { 'x-reason': 'test' } })).json;
  const upload = (path, file) =>
    world.as('lead', 'POST', `/v1/${path}`, { raw: new Uint8Array(Buffer.from(file)), type: 'text/csv' });
  const load = async (file, query = '') => {
    const { status, json, text } = await upload(`registers/customers/import?reason=test&${query}`, file);
    expect(status, text).toBe(200);
    const notes = json.warnings.map((one) =>
      (one.messageParams?.cause ?? one).messageCode.replace('workbook.', ''),
    );
    return { ...json, notes, contract: json.customers[0].contracts[0] };
  };
  return { world, get, post, upload, load };
};
