import type { AddCommands } from '@perennial/cli-kit/cli';
import { attach } from '@perennial/cli-kit/files/attach';

export const addAttach: AddCommands = (program, cli) => {
  program
    .command('attach')
    .argument('<file>')
    .action((file) => cli.print(attach(cli, file), ({ sha256 }) => sha256));
};
