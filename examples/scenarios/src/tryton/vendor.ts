/** An empty Perennial, a vendor made by `perennial init`, its customer, and the four people that upgrades need. */
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { askOf, enrol } from '@perennial/devstack/demo/login';
import { rootOf } from '@perennial/devstack/here';
import { readReady } from '@perennial/devstack/ready';
import { type Session, type Signer, signIn, withPasskey } from '@perennial/legacy-erp/demo/http';
import { say } from '@perennial/legacy-erp/demo/program';
import { z } from 'zod';
import { contractOf } from '../demo/registers.ts';
import { type RunOptions, run } from './run.ts';

export const customer = 'kangda';
export const dataDir = join(rootOf(), '.devstack', 'demo-tryton');

export type People = Record<'engineer' | 'lead' | 'qa' | 'owner', Signer>;

const cli = (args: readonly string[], options?: RunOptions): Promise<string> =>
  run(
    process.execPath,
    [join(rootOf(), 'packages/cli/bin/perennial.mjs'), '--data', dataDir, ...args],
    options,
  );

/** Runs `perennial` as this person, and shows the command with its output. */
export const perennial = async ({ token }: Session, ...args: string[]): Promise<void> => {
  say(`$ perennial ${args.join(' ').replaceAll(`${rootOf()}/`, '')}`);
  const output = await cli(args, { env: { PERENNIAL_KEY: token, PERENNIAL_INTAKE: '' } });
  process.stdout.write(output.replaceAll(/^(?=.)/gm, ' '.repeat(12)));
};

export const stopPerennial = (): Promise<string> => cli(['down']);

const accept = async (intake: string, email: string, invitation: string): Promise<Session> => {
  const ask = askOf(intake);
  const password = randomUUID();
  await ask('/auth/links/accept', { token: new URL(invitation).hash.slice(1), password });
  return signIn(intake, { email, password, totpSecret: await enrol(ask, email, password) });
};

const addPerson = async ({ call, intake }: Session, role: string, name: string): Promise<Signer> => {
  const email = `${role}@example.com`;
  const reason = 'Takes part in the demo';
  const date = new Date(Date.now() - 60_000).toISOString();
  const expiresAt = new Date(Date.now() + 30 * 86_400_000).toISOString();
  const person = { id: role, name, contacts: { email }, ...(role === 'customer-owner' && { customer }) };
  await call('PUT', '/v1/registers/people', z.unknown(), { rows: [person] });
  const { url } = await call('POST', `/v1/people/${role}/invite`, z.object({ url: z.string() }), {
    reason,
    showLink: true,
  });
  await call('POST', '/v1/training', z.unknown(), {
    person: role,
    course: 'signing',
    version: '1',
    date,
    expiresAt,
  });
  await call('POST', `/v1/people/${role}/roles`, z.unknown(), { role, expiresAt, reason });
  return withPasskey(await accept(intake, email, url));
};

/** `settings`: of Perennial's processes. */
export const startVendor = async (settings: Record<string, string>): Promise<People> => {
  await cli(['up', '--fresh', '--no-demo', '--detach'], { env: settings });
  const ready = readReady(dataDir);
  if (!ready) throw new Error(`Perennial failed to start; see the logs in ${dataDir}`);
  say(`Perennial is up: console ${ready.console}, Temporal UI ${ready.temporalUi}`);
  const email = 'admin@example.com';
  const init = [
    'init',
    '--vendor',
    'huaxin',
    '--name',
    '华信医疗软件',
    '--admin-name',
    '张敏',
    '--admin-email',
    email,
  ];
  say(`$ perennial ${init.join(' ')}`);
  const { invitation } = z
    .object({ invitation: z.string() })
    .parse(JSON.parse(await cli([...init, '--json'])));
  const admin = await accept(ready.intake, email, invitation);
  await admin.call('PUT', '/v1/registers/customers', z.unknown(), {
    rows: [{ id: customer, name: '康达医疗' }],
  });
  await admin.call('POST', '/v1/contracts', z.unknown(), contractOf(customer, new Date().getUTCFullYear()));
  return {
    engineer: await addPerson(admin, 'engineer', '吴涛'),
    lead: await addPerson(admin, 'lead', '陈杰'),
    qa: await addPerson(admin, 'qa', '孙倩'),
    owner: await addPerson(admin, 'customer-owner', '马丽'),
  };
};
