/** Database sessions that are kept for the next query, because connecting takes longer than a dashboard's query. */
import type { GuardedSocket } from '../sql/guarded-socket.ts';
import type { Reader } from './reader.ts';

export type Session = { socket: GuardedSocket; reader: Reader };

const idleMs = 30_000;
const idle = new Map<string, Map<Session, NodeJS.Timeout>>();

const remove = (key: string, session: Session): void => {
  const sessions = idle.get(key);
  clearTimeout(sessions?.get(session));
  sessions?.delete(session);
  if (sessions?.size === 0) idle.delete(key);
};

export const takeSession = (key: string): Session | undefined => {
  for (const session of idle.get(key)?.keys() ?? []) {
    remove(key, session);
    if (session.socket.readyState !== 'open') continue;
    session.socket.ref();
    return session;
  }
  return undefined;
};

export const keepSession = (key: string, session: Session): void => {
  const close = (): void => {
    remove(key, session);
    const destroy = () => session.socket.destroy();
    session.reader.close().then(destroy, destroy);
  };
  session.socket.unref();
  idle.set(key, (idle.get(key) ?? new Map()).set(session, setTimeout(close, idleMs).unref()));
};
