/** Intake with the real reducer behind it, and callers who are people. */
import type { Role } from '@perennial/domain/scope/rules';
import { reducerFlow } from '../../../../testing/reducer-flow.ts';
import { aBody } from '../../../../testing/tenant.ts';
import { morning, openWorld } from '../../../../testing/world.ts';

export const openDesk = async (over?: Parameters<typeof openWorld>[0]) => {
  const world = await openWorld(over);
  world.flow.answer = reducerFlow(world.store, () => world.clock.now).answer;
  const lead = world.scopeOf('lead');
  const callerOf = (secret: string) => {
    const call = (method: string, path: string, more = {}) => world.as(undefined, method, `/v1${path}`, more);
    const headers = { authorization: `Bearer ${secret}` };
    const post = (path: string, body: object = {}, key?: string) =>
      call('POST', path, { headers, body, key });
    return {
      post,
      get: (path: string) => call('GET', path, { headers }),
      open: async (over: object = {}) => (await post('/tickets', aBody(over))).json.no,
      upload: async (raw: string, name: string) =>
        (await call('POST', `/attachments?name=${name}`, { headers, raw, type: 'application/octet-stream' }))
          .json.sha256,
    };
  };
  const person = async (id: string, role: Role, customer?: string) => {
    const grant = { role, person: id, customer, name: `${id}-${role}`, expiresAt: morning + 30 * 86_400_000 };
    return callerOf((await world.store.keys.create(lead, grant)).secret);
  };
  const { agent, acme, bohai } = world.secrets;
  return {
    world,
    person,
    li: await person('li.wei', 'agent'),
    wang: await person('wang.fang', 'agent'),
    key: callerOf(agent),
    acme: callerOf(acme),
    bohai: callerOf(bohai),
  };
};

export type Desk = Awaited<ReturnType<typeof openDesk>>;
