import { hash } from 'node:crypto';

/**
 * An update id must stand for one argument. After a reload, the server takes a worker's late answer to an earlier attempt
 * but records the retry's argument, and with another `receivedAt` that history cannot be replayed. The workflow
 * recognises a repeated command by its own id.
 */
export const updateIdOf = (commandId: string, argument: unknown): string =>
  `${commandId}/${hash('sha256', JSON.stringify(argument)).slice(0, 16)}`;
