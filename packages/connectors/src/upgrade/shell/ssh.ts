import type { Duplex } from 'node:stream';
import type { SshLogin } from '@perennial/domain/delivery/upgrade/target/rules';
import { errorText } from '@perennial/messages/coded-error';
import { labelled, msg, type Text } from '@perennial/messages/message';
import type { Client, ClientChannel, ServerHostKeyAlgorithm } from 'ssh2';
import { GuardedSocket } from '../../sql/guarded-socket.ts';
import { SiteUnavailable } from '../errors.ts';
import type { Waiting } from '../ports.ts';
import type { Program, Shell, ShellAnswer } from './port.ts';
import { sendProgram } from './send.ts';
import { textTail } from './tail.ts';
import { openTunnel } from './tunnel.ts';

export type SshOptions = Omit<SshLogin, 'key'> & {
  /** The private key itself. */
  key: string;
  /** Internal hosts and networks that may be dialled; see `domain/platform/net`. */
  allow: readonly string[];
};

/** Requests the pinned key type. Otherwise the host may present another key. */
const algorithms = new Map<string, ServerHostKeyAlgorithm[]>([
  ['ssh-ed25519', ['ssh-ed25519']],
  ['ecdsa-sha2-nistp256', ['ecdsa-sha2-nistp256']],
  ['ecdsa-sha2-nistp384', ['ecdsa-sha2-nistp384']],
  ['ecdsa-sha2-nistp521', ['ecdsa-sha2-nistp521']],
  ['ssh-rsa', ['rsa-sha2-512', 'rsa-sha2-256']],
]);

const connect = async ({ host, port = 22, user, key, hostKey, allow }: SshOptions): Promise<Client> => {
  const { default: ssh2 } = await import('ssh2');
  return new Promise((resolve, reject) => {
    const [kind = '', pinned] = hostKey.split(' ');
    const client = new ssh2.Client();
    let fault: Text | undefined;
    const fail = (error: Error): void =>
      reject(new SiteUnavailable(labelled(`${user}@${host}:${port}`, fault ?? errorText(error)), error));
    // Stays attached after connecting. Later errors reach callers through their channels.
    client.on('error', fail);
    client.once('close', () => fail(new Error('the connection was closed')));
    client.once('ready', () => resolve(client));
    const socket = new GuardedSocket({ allow, trusted: false }).setNoDelay().on('error', fail);
    try {
      client.connect({
        sock: socket.connect(port, host),
        username: user,
        privateKey: key,
        algorithms: { serverHostKey: algorithms.get(kind) ?? [] },
        hostVerifier: (shown: Buffer) => {
          if (shown.toString('base64') === pinned) return true;
          fault = msg('site.hostKeyChanged', { kind });
          return false;
        },
        readyTimeout: 20_000,
        // A host that is gone is noticed within half a minute.
        keepaliveInterval: 10_000,
        keepaliveCountMax: 3,
      });
    } catch (error) {
      // Thrown synchronously for an invalid private key, before the client has taken over the socket.
      socket.destroy();
      fail(error instanceof Error ? error : new Error(String(error)));
    }
  });
};

const channelOf = (client: Client): Promise<ClientChannel> =>
  new Promise((resolve, reject) => {
    // Use `sh` regardless of the user's login shell.
    client.exec('exec /bin/sh -s', (error, channel) => (error ? reject(error) : resolve(channel)));
  });

const runOnChannel = (
  channel: ClientChannel,
  program: Program,
  { signal, beat }: Waiting,
): Promise<ShellAnswer> =>
  new Promise((resolve, reject) => {
    const [stdout, stderr] = [textTail(), textTail()];
    let exitCode: number | undefined;
    const onAbort = (): void => {
      channel.destroy();
      reject(signal.reason);
    };
    signal.addEventListener('abort', onAbort, { once: true });
    channel.on('data', (chunk: Buffer) => {
      stdout.add(chunk);
      beat?.();
    });
    channel.stderr.on('data', stderr.add);
    channel.on('error', () => undefined);
    channel.on('exit', (code: number | null) => {
      exitCode = code ?? undefined;
    });
    channel.on('close', () => {
      signal.removeEventListener('abort', onAbort);
      if (exitCode === undefined) reject(new SiteUnavailable(msg('site.connectionLost')));
      else resolve({ exitCode, stdout: stdout.read(), stderr: stderr.read() });
    });
    sendProgram(program, channel, reject);
  });

/** Connects lazily and reconnects after a lost connection. */
export const sshShell = (
  options: SshOptions,
): Shell & { dial: (host: string, port: number) => Promise<Duplex> } => {
  let open: Promise<Client> | undefined;
  const client = (): Promise<Client> => {
    if (open) return open;
    const opening = connect(options);
    const forget = (): void => {
      if (open === opening) open = undefined;
    };
    open = opening;
    opening.then((one) => one.once('close', forget), forget);
    return opening;
  };
  return {
    run: async (program, waiting) => {
      waiting.signal.throwIfAborted();
      const connected = await client();
      const channel = await channelOf(connected).catch((error: unknown) => {
        connected.end();
        throw new SiteUnavailable(msg('site.shellRefused', { host: options.host }), error);
      });
      return runOnChannel(channel, program, waiting);
    },
    forward: async (port) => openTunnel(await client(), port),
    dial: async (host, port) => {
      const connected = await client();
      return new Promise((resolve, reject) => {
        connected.forwardOut('127.0.0.1', 0, host, port, (error, channel) =>
          error ? reject(error) : resolve(channel),
        );
      });
    },
    close: async () => {
      const connected = await open?.catch(() => undefined);
      connected?.end();
    },
  };
};
