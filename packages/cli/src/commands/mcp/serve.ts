import { serveStdio } from '@modelcontextprotocol/server/stdio';
import type { Cli } from '@perennial/cli-kit/cli';
import { type Connection, connectionTo } from '@perennial/cli-kit/connection/resolve';
import { locale } from '@perennial/cli-kit/language';
import { createServer } from './server.ts';

/** Serves until the client closes standard input, or the process is interrupted. */
export const serveMcp = (cli: Cli): void => {
  const connection = (): Connection => connectionTo('intake', cli.flags, cli);
  // Fails at once without an address or a key. Each call resolves them again, so a new `perennial login` needs no restart.
  connection();
  const options = { connection, locale: locale(), now: cli.now };
  const { close } = serveStdio(() => createServer(options), {
    onerror: (error) => cli.err(`MCP connection failed: ${error.message}\n`),
  });
  cli.signal.addEventListener('abort', () => void close());
};
