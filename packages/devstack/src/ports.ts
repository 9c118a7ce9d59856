/** The stack's ports. `get-port` would test them on every interface, and withhold each from a restart for 15 s or more. */
import { connect, createServer } from 'node:net';

export const portNames = [
  'console',
  'intake',
  'notification',
  'reporting',
  'temporal',
  'temporalUi',
  'store',
  'smtp',
  'mailUi',
  'temporalHttp',
  'temporalMetrics',
  'worker',
  'temporalUiBehind',
  'copyWorker',
  'staging',
] as const;
export type PortName = (typeof portNames)[number];
export type Ports = Record<PortName, number>;

/** Services a hundred apart, daemons from +400; without a base the daemons take their usual ports. */
export const wantedPorts = (base?: number): Ports => {
  const b = base ?? 4000;
  const usual = base === undefined;
  return {
    console: b,
    intake: b + 100,
    notification: b + 200,
    reporting: b + 300,
    temporal: usual ? 7233 : b + 400,
    temporalUi: usual ? 8233 : b + 401,
    store: usual ? 27017 : b + 402,
    smtp: b + 403,
    mailUi: b + 404,
    temporalHttp: b + 405,
    temporalMetrics: b + 406,
    worker: b + 407,
    temporalUiBehind: b + 408,
    copyWorker: b + 409,
    staging: b + 410,
  };
};

const canBind = (port: number, host: string) =>
  new Promise<boolean>((resolve) => {
    const server = createServer();
    server.once('error', (e: NodeJS.ErrnoException) =>
      resolve(e.code !== 'EADDRINUSE' && e.code !== 'EACCES'),
    );
    server.listen({ port, host, exclusive: true }, () => server.close(() => resolve(true)));
  });

const answers = (port: number) =>
  new Promise<boolean>((resolve) => {
    const socket = connect({ port, host: '127.0.0.1', timeout: 500 });
    const end = (value: boolean) => () => {
      socket.destroy();
      resolve(value);
    };
    socket.once('connect', end(true)).once('error', end(false)).once('timeout', end(true));
  });

/** Ports above 1023 on which neither a browser nor `fetch` opens anything ("bad ports" of the Fetch standard). */
const refusedByBrowsers = new Set([
  1719, 1720, 1723, 2049, 3659, 4045, 4190, 5060, 5061, 6000, 6566, 6665, 6666, 6667, 6668, 6669, 6679, 6697,
  10_080,
]);

/** Free on both loopbacks. `localhost` may mean `::1`; macOS lets a loopback bind slip under a wildcard one. */
export const isFree = async (port: number): Promise<boolean> =>
  (await canBind(port, '127.0.0.1')) && (await canBind(port, '::1')) && !(await answers(port));

/**
 * One port per name: the one of the last run if it is still free, else the wanted one, else the next free one.
 * No two names get the same, and none gets one that browsers refuse.
 */
export const choosePorts = async (
  wanted: Ports,
  last: Partial<Ports> = {},
  free: (port: number) => Promise<boolean> = isFree,
): Promise<Ports> => {
  const taken = new Set(refusedByBrowsers);
  const ports = { ...wanted };
  for (const name of portNames) {
    const before = last[name];
    const keep = before !== undefined && !taken.has(before) && (await free(before));
    let port = keep ? before : wanted[name];
    while (!keep && (taken.has(port) || !(await free(port)))) port += 1;
    taken.add(port);
    ports[name] = port;
  }
  return ports;
};

const reservationMs = 120_000;

/** Holds a spare port of the base, so that no other caller picks it before its servers listen. False if it is held. */
const reserve = (base: number): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy());
    server.once('error', (e: NodeJS.ErrnoException) => resolve(e.code !== 'EADDRINUSE'));
    server.listen({ port: base + 99, host: '127.0.0.1', exclusive: true }, () => {
      server.unref();
      setTimeout(() => server.close(), reservationMs).unref();
      resolve(true);
    });
  });

/** A base below the range systems draw outgoing ports from, so that a killed daemon finds its port again. */
export const randomBase = async (): Promise<number> => {
  for (;;) {
    const base = 12_000 + 500 * Math.floor(Math.random() * 38);
    // Reserve first: probing a port occupies it for a moment, which could fail another caller's server.
    if (!(await reserve(base))) continue;
    const all = await Promise.all(Object.values(wantedPorts(base)).map(isFree));
    if (all.every(Boolean)) return base;
  }
};
