import { basename } from 'node:path';
import type { AddCommands, Cli } from '../../cli.ts';
import { readBytes } from '../../files/read.ts';

/** The API detects the file's type from its content. */
export const attach = async (cli: Cli, name: string) =>
  cli.intake.post('/v1/attachments', {
    query: { name: basename(name) },
    file: { name, bytes: await readBytes(cli, name), type: 'application/octet-stream' },
  });

export const addAttach: AddCommands = (program, cli) => {
  program
    .command('attach')
    .argument('<file>')
    .action((file) => cli.print(attach(cli, file), ({ sha256 }) => sha256));
};
