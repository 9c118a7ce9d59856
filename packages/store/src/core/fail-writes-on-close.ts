import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { Socket } from 'node:net';
import { memberOf } from '@perennial/domain/input/salvage';
import { MongoNetworkError } from 'mongodb';

const created = 'net.client.socket';

/**
 * Works around a hang in mongodb 7.8.0 (`Connection.writeCommand`): a write to a closing socket waits for a drain
 * event that never comes, without a timeout. This makes such a socket emit an error, which the driver treats as a lost
 * connection. `isStore` selects sockets by remote port. Returns a function that removes the workaround.
 */
export const failWritesOnClose = (isStore: (port: number) => boolean): (() => void) => {
  const watch = (message: unknown): void => {
    const socket = memberOf(message, 'socket');
    if (!(socket instanceof Socket)) return;
    socket.once('connect', () => {
      if (socket.remotePort === undefined || !isStore(socket.remotePort)) return;
      socket.once('close', () => {
        if (socket.listenerCount('drain') > 0)
          socket.emit('error', new MongoNetworkError('the connection was closed under a write'));
      });
    });
  };
  subscribe(created, watch);
  return () => void unsubscribe(created, watch);
};
