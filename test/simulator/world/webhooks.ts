/** The server of the customers' webhooks. Each has the path `/VENDOR/CUSTOMER`. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

export type WebhookCall = { vendor: string; customer: string; body: string };

export type Receiver = { host: string; calls: WebhookCall[]; close: () => Promise<void> };

export const openReceiver = async (): Promise<Receiver> => {
  const calls: WebhookCall[] = [];
  const server = createServer(async (request, response) => {
    const [, vendor = '', customer = ''] = (request.url ?? '').split('/');
    calls.push({ vendor, customer, body: await text(request) });
    response.writeHead(204).end();
  });
  // It must not keep the process alive if the stack fails to start.
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const { port } = server.address() as AddressInfo;
  return { host: `127.0.0.1:${port}`, calls, close: () => server[Symbol.asyncDispose]() };
};
