import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { Socket } from 'node:net';
import { memberOf } from '@perennial/domain/input/salvage';
import mongoose from 'mongoose';

const created = 'net.client.socket';

/**
 * A command that meets a connection which is just being closed waits for its socket to drain, and nothing ends that: no time
 * limit, and no error, as the socket says only that it is closed (mongodb 7.8.0, `Connection.writeCommand`). Whoever
 * shares the answer waits for ever, too. Here such a socket fails, which the driver takes for a connection that is lost.
 * `isStore` judges the port a socket has reached. Answers how to end it.
 */
export const tellWriters = (isStore: (port: number) => boolean): (() => void) => {
  const watch = (message: unknown): void => {
    const socket = memberOf(message, 'socket');
    if (!(socket instanceof Socket)) return;
    socket.once('connect', () => {
      if (socket.remotePort === undefined || !isStore(socket.remotePort)) return;
      socket.once('close', () => {
        if (socket.listenerCount('drain') > 0)
          socket.emit(
            'error',
            new mongoose.mongo.MongoNetworkError('the connection was closed under a write'),
          );
      });
    });
  };
  subscribe(created, watch);
  return () => void unsubscribe(created, watch);
};
