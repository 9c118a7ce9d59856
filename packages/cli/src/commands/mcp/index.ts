import type { AddCommands } from '@perennial/cli-kit/cli';

export const addMcp: AddCommands = (program, cli) => {
  program.command('mcp').action(async () => (await import('./serve.ts')).serveMcp(cli));
};
