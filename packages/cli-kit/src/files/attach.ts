import { basename } from 'node:path';
import type { Cli } from '../cli.ts';
import { readBytes } from './read.ts';

/** The API detects the file's type from its content. */
export const attach = async (cli: Cli, name: string) =>
  cli.intake.post('/v1/attachments', {
    query: { name: basename(name) },
    file: { name, bytes: await readBytes(cli, name), type: 'application/octet-stream' },
  });
