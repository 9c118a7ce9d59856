import type { AddCommands } from '@perennial/cli-kit/cli';
import { choice } from '@perennial/cli-kit/options/common';
import { encodings } from '@perennial/domain/delivery/migration/plan/rules';
import { sourceKinds } from '@perennial/domain/delivery/migration/plan/source-kind';

export const addMigrateInit: AddCommands = (migrate, cli) => {
  migrate
    .command('init')
    .requiredOption('--source <name>')
    .requiredOption('--target <name>')
    .addOption(choice('--kind <kind>', sourceKinds).default('postgres' as const))
    .option('--source-schema <name>')
    .option('--target-schema <name>')
    .addOption(choice('--encoding <encoding>', encodings))
    .option('--time-zone <zone>')
    .option('--site <id>')
    .option('--name <name>')
    .option('--pair <old=new...>')
    .option('--mapping <file>')
    .option('--param <name=value...>')
    .option('--create-target')
    .option('--include <pattern...>')
    .option('--exclude <pattern...>')
    .option('--app-role <role>')
    .option('--load-only')
    .option('--not-in-service')
    .option('--out <file>')
    .option('--replace')
    .action(async (options) => (await import('./draft.ts')).draft(cli, options));
};
