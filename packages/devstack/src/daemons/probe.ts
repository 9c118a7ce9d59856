import { connect, isIPv6 } from 'node:net';

/** Something accepts connections there. */
export const accepts = (port: number, host = '127.0.0.1') =>
  new Promise<boolean>((resolve) => {
    const socket = connect({ port, host, timeout: 1_000 });
    const end = (value: boolean) => () => {
      socket.destroy();
      resolve(value);
    };
    socket.once('connect', end(true)).once('error', end(false)).once('timeout', end(false));
  });

export const answersReady = async (port: number, host = '127.0.0.1'): Promise<boolean> => {
  const name = ['0.0.0.0', '::'].includes(host) ? '127.0.0.1' : host;
  // A refused `fetch` takes many times the CPU of a refused connection.
  if (!(await accepts(port, name))) return false;
  const url = `http://${isIPv6(name) ? `[${name}]` : name}:${port}/readyz`;
  return (await fetch(url, { signal: AbortSignal.timeout(2_000) })).ok;
};
