/** TCP proxies between Perennial's processes and their servers. A cut link drops all bytes and closes nothing. */
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';

export type Network = {
  /** Returns a port that leads to the given one. */
  forward: (port: number) => Promise<number>;
  /** Returns the port of a SOCKS5 proxy to these. MongoDB's driver needs one, because it uses the members' own addresses. */
  socks: (ports: number[]) => Promise<number>;
  /** Returns the function that ends the cut. Connections that lost bytes are then closed. */
  cut: (port: number) => () => void;
};

/** `delayMs` returns the delay of each chunk of a response. */
export const createNetwork = (delayMs?: () => number): Network => {
  const cuts = new Map<number, Set<Socket>>();
  const link = (client: Socket, port: number): void => {
    const server = connect({ host: '127.0.0.1', port, noDelay: true });
    const pass = (from: Socket, to: Socket, delay?: () => number): void => {
      let delivered = Promise.resolve();
      const unlessCut = (deliver: () => void): void => {
        const damaged = cuts.get(port);
        if (damaged) damaged.add(from).add(to);
        else if (delay) delivered = Promise.all([delivered, wait(delay())]).then(deliver);
        else deliver();
      };
      from.on('data', (bytes) => unlessCut(() => to.write(bytes)));
      from.on('close', () => unlessCut(() => to.destroySoon()));
      from.on('error', () => from.destroy());
    };
    pass(client, server);
    pass(server, client, delayMs);
  };
  const listen = async (onConnection: (client: Socket) => void): Promise<number> => {
    const server = createServer({ noDelay: true }, onConnection).listen(0, '127.0.0.1').unref();
    await once(server, 'listening');
    const address = server.address();
    if (typeof address !== 'object' || !address) throw new Error('The proxy has no port');
    return address.port;
  };
  return {
    forward: (port) => listen((client) => link(client, port)),
    socks: (ports) =>
      listen((client) => {
        client.on('error', () => client.destroy());
        // RFC 1928: a greeting, then a request that ends with the port.
        client.once('data', () => {
          client.write(Uint8Array.of(5, 0));
          client.once('data', (request: Buffer) => {
            const port = request.readUInt16BE(request.length - 2);
            if (!ports.includes(port)) return void client.destroy();
            client.write(Uint8Array.of(5, 0, 0, 1, 0, 0, 0, 0, 0, 0));
            link(client, port);
          });
        });
      }),
    cut(port) {
      cuts.set(port, new Set());
      return () => {
        for (const socket of cuts.get(port) ?? []) socket.destroy();
        cuts.delete(port);
      };
    },
  };
};
