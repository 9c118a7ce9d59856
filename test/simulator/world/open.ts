/** Starts a stack with two vendors on it. */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { cliPath } from '@perennial/testkit/programs';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';
import { type Founding, foundVendor } from './found.ts';
import { openMailbox } from './mailbox.ts';
import type { World } from './model.ts';
import { readOperations } from './openapi.ts';
import { addSiteContact, addWebhooks } from './outsiders.ts';
import { openReceiver, type Receiver } from './webhooks.ts';

/** Their customers, people and tickets have the same ids, so a query that forgets the vendor finds something. */
const foundings: Founding[] = [
  {
    id: 'yuanhang',
    name: '远航软件',
    staff: [
      ['gao-feng', '高峰', 'lead'],
      ['sun-qian', '孙倩', 'qa', 'security-administrator'],
      ['he-jing', '何静', 'lead'],
      ['li-wei', '李伟', 'engineer', 'security-administrator'],
      ['zhou-na', '周娜', 'agent'],
      ['qian-hui', '钱慧', 'bookkeeper'],
    ],
    idleCustomers: 37,
  },
  { id: 'qiming', name: '启明软件', staff: [['gao-feng', '高峰', 'lead']], idleCustomers: 0 },
];

/** The supervisor starts it again. */
const killWorker = async ({ pids }: TestStack): Promise<void> => {
  const { worker } = pids();
  if (worker === undefined) throw new Error('The stack has no worker');
  process.kill(worker, 'SIGKILL');
  while (pids().worker === worker) await sleep(100);
};

const populate = async (stack: TestStack, receiver: Receiver, report: World['report']): Promise<World> => {
  const world: World = {
    urls: stack.ready,
    dir: stack.dir,
    operations: await readOperations(stack.ready.intake),
    mailbox: openMailbox(join(stack.dir, 'mail')),
    vendors: [],
    webhookCalls: receiver.calls,
    markers: new Map(),
    step: 0,
    outcomes: new Map(),
    report,
    restartWorker: () => killWorker(stack),
  };
  await Promise.all(foundings.map((one) => foundVendor(world, [cliPath, '--data', stack.dir], one)));
  for (const vendor of world.vendors) await addWebhooks(world, vendor, receiver.host);
  for (const vendor of world.vendors.slice(0, 1)) await addSiteContact(world, vendor);
  return world;
};

/** The caller calls `close`. */
export const openWorld = async (
  report: World['report'],
): Promise<{ world: World; close: () => Promise<void> }> => {
  const receiver = await openReceiver();
  const serviceEnv = { TRUSTED_PROXIES: '127.0.0.1,::1', PERENNIAL_WEBHOOK_ALLOW: receiver.host };
  const stack = await startStack({ services: true, disposable: true, serviceEnv });
  const close = (): Promise<void> => stack.stop().finally(receiver.close);
  try {
    return { world: await populate(stack, receiver, report), close };
  } catch (error) {
    await close();
    throw error;
  }
};
