import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { Socket } from 'node:net';
import { memberOf } from '@perennial/domain/input/salvage';
import { MongoNetworkError } from 'mongodb';

const created = 'net.client.socket';

type IsStore = (port: number) => boolean;

/** All clients share one subscription. With one each, ten clients would make Node warn of a listener leak on every socket. */
const clients = new Set<IsStore>();

const watch = (message: unknown): void => {
  const socket = memberOf(message, 'socket');
  if (!(socket instanceof Socket)) return;
  socket.once('connect', () => {
    const port = socket.remotePort;
    if (port === undefined || ![...clients].some((isStore) => isStore(port))) return;
    socket.once('close', () => {
      if (socket.listenerCount('drain') > 0)
        socket.emit('error', new MongoNetworkError('the connection was closed under a write'));
    });
  });
};

/**
 * Works around a hang in mongodb 7.8.0 (`Connection.writeCommand`): a write to a closing socket waits for a drain
 * event that never comes, without a timeout. This makes such a socket emit an error, which the driver treats as a lost
 * connection. `isStore` selects sockets by remote port. Returns a function that removes the workaround.
 */
export const failWritesOnClose = (isStore: IsStore): (() => void) => {
  if (clients.size === 0) subscribe(created, watch);
  clients.add(isStore);
  return () => {
    if (clients.delete(isStore) && clients.size === 0) unsubscribe(created, watch);
  };
};
