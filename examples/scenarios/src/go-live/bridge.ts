import { once } from 'node:events';
import { connect, createServer, type ListenOptions, type NetConnectOpts } from 'node:net';
import { pipeline } from 'node:stream';

/** Two of these, joined by a Unix socket, are the one outbound route of the customer's network. */
export const bridge = async (from: ListenOptions, to: NetConnectOpts): Promise<void> => {
  const server = createServer({ noDelay: true }, (socket) =>
    pipeline(socket, connect(to).setNoDelay(), socket, () => socket.destroy()),
  );
  await once(server.listen(from).unref(), 'listening');
};
