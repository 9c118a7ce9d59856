/** Acknowledges a ticket through the product's write path, and kills itself after one of its steps. */
import { json } from 'node:stream/consumers';
import { demoTenant as tenant } from '@perennial/devstack/demo/seed';
import { ticketCommander } from '@perennial/features/desk/ticket/actions/commander';
import { openStore } from '@perennial/features/open-store';
import { encryptingConverter } from '@perennial/temporal/codec/data-converter';
import { connectTemporal } from '@perennial/temporal/connect';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import { aCommand } from '@perennial/testkit/flow/command';

export type Step = 'recovery row' | 'update' | 'write';
export type Order = Record<'uri' | 'address' | 'masterKey' | 'no', string> & { after: Step };

const { uri, address, masterKey, no, after } = (await json(process.stdin)) as Order;
const store = openStore({ uri, masterKey: Buffer.from(masterKey, 'base64') });
const dataConverter = encryptingConverter(
  store.dataKeys,
  (key) => process.stderr.write(`key ${key} is missing\n`),
  true,
);
const { client } = await connectTemporal({ address, dataConverter });

const reached = (step: Step): void => {
  if (step === after) process.kill(process.pid, 'SIGKILL');
};

const command = ticketCommander(client, {
  ...store,
  starts: {
    ...store.starts,
    signalLater: (signal) => store.starts.signalLater(signal).finally(() => reached('recovery row')),
  },
  tickets: {
    ...store.tickets,
    flush: (flush) => {
      reached('update');
      return store.tickets.flush(flush).finally(() => reached('write'));
    },
  },
});
await command(ticketWorkflowId(tenant, no), aCommand('acknowledge', {}), { tenant, seq: 1 });
throw new Error(`The command ended without reaching its ${after}`);
