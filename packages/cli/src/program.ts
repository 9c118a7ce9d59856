import { parseArgs } from 'node:util';
import { type Command, InvalidArgumentError, Option } from '@commander-js/extra-typings';
import { type AddCommands, type Cli, cliOf } from '@perennial/cli-kit/cli';
import type { Terminal } from '@perennial/cli-kit/io';
import { t } from '@perennial/cli-kit/language';
import { choice, parsed } from '@perennial/cli-kit/options/common';
import { inertIo } from '@perennial/cli-kit/output/inert';
import { locales } from '@perennial/messages/translate';
import { addApprovals } from './commands/approval/index.ts';
import { addArticles } from './commands/article/index.ts';
import { addAttach } from './commands/attachment/index.ts';
import { addAudit } from './commands/audit/index.ts';
import { addCalendars } from './commands/calendar/index.ts';
import { addChanges } from './commands/change/index.ts';
import { addChangeNotices } from './commands/change-notice/index.ts';
import { addContracts } from './commands/contract/index.ts';
import { addServicePlans } from './commands/contract/plans.ts';
import { addCredits } from './commands/credit/index.ts';
import { addDeliveries } from './commands/delivery/index.ts';
import { addAccount } from './commands/identity/account.ts';
import { addLogin } from './commands/identity/login.ts';
import { addAccess } from './commands/identity/matrix.ts';
import { addKeys } from './commands/key/index.ts';
import { addMcp } from './commands/mcp/index.ts';
import { addMigrations } from './commands/migration/index.ts';
import { addBackup } from './commands/operate/backup.ts';
import { addQualify } from './commands/operate/qualify.ts';
import { addRotateKeys } from './commands/operate/rotate-keys.ts';
import { addStack } from './commands/operate/stack.ts';
import { addStorage } from './commands/operate/storage.ts';
import { addVendor } from './commands/operate/vendor.ts';
import { addPeople } from './commands/people/index.ts';
import { addCustomers } from './commands/register/customer.ts';
import { addRegisters } from './commands/register/index.ts';
import { addReports } from './commands/report/index.ts';
import { addSla } from './commands/report/sla.ts';
import { addRuns } from './commands/run/index.ts';
import { addSearch } from './commands/search/index.ts';
import { addSecrets } from './commands/secret/index.ts';
import { addSecurityEvents } from './commands/security-event/index.ts';
import { addTickets } from './commands/ticket/index.ts';
import { addBoard } from './commands/ticket/watch.ts';
import { addTicketImport } from './commands/ticket-import/index.ts';
import { addUpgrades } from './commands/upgrade/index.ts';
import { addWebhooks } from './commands/webhook/index.ts';
import { describe, type Help, helpConfiguration, helpTexts, LocalizedCommand } from './help.ts';

/** In the order of `--help`. */
const featuresWith = (services: readonly AddCommands[]): AddCommands[] => [
  addStack,
  addVendor,
  addBackup,
  addRotateKeys,
  addStorage,
  addQualify,
  addTickets,
  addBoard,
  addSearch,
  addArticles,
  addMcp,
  addAttach,
  addDeliveries,
  addTicketImport,
  addRegisters,
  addCustomers,
  addServicePlans,
  addWebhooks,
  addContracts,
  addCalendars,
  addRuns,
  addCredits,
  addSla,
  addReports,
  addApprovals,
  addMigrations,
  addUpgrades,
  addChanges,
  addChangeNotices,
  ...services,
  addLogin,
  addAccount,
  addPeople,
  addAccess,
  addKeys,
  addSecrets,
  addSecurityEvents,
  addAudit,
];

const headerValue = (text: string): string => {
  if (/^[\x21-\x7e]{1,200}$/.test(text)) return text;
  throw new InvalidArgumentError(t('option.idempotencyKey'));
};

const seconds = (text: string): number => {
  if (text === 'forever') return Number.POSITIVE_INFINITY;
  if (/^\d{1,9}$/.test(text)) return Number(text);
  throw new InvalidArgumentError(t('option.wait'));
};

/** Parsing the program runs the command. Throws `CommanderError` after printing help, and `CliFailure`. */
export const createProgram = (
  terminal: Terminal,
  services: readonly AddCommands[] = [],
  help?: Help,
): { program: Command; cli: Cli } => {
  const program = new LocalizedCommand('perennial');
  const cli = cliOf(
    inertIo(terminal, () => cli.flags.json === true),
    program.opts(),
  ) as Cli;
  program
    .option('--intake <url>')
    .option('--reporting <url>')
    .option('--notification <url>')
    .option('--key <key>')
    .option('--as <role>')
    .option('--data <dir>')
    .option('--json')
    .addOption(choice('--lang <lang>', locales))
    .addOption(parsed('--idempotency-key <key>', headerValue))
    .addOption(new Option('--wait [seconds]').preset('forever').argParser(seconds))
    .helpOption('-h, --help', t('usage.help'))
    .helpCommand('help [command]', t('usage.help'))
    .configureHelp(helpConfiguration)
    .configureOutput({ writeOut: cli.out, writeErr: cli.err })
    .exitOverride();
  for (const add of featuresWith(services)) add(program, cli);
  describe(program, helpTexts(help));
  return { program, cli };
};

/** Loads the commands of the contract's services only if the line names no other command, so that those start quickly. */
export const programFor = async (
  argv: string[],
  terminal: Terminal,
): Promise<{ program: Command; cli: Cli }> => {
  const core = createProgram(terminal);
  const valued = core.program.options.filter(({ required }) => required);
  const options = Object.fromEntries(valued.map((option) => [option.name(), { type: 'string' } as const]));
  const [name] = parseArgs({ args: argv, strict: false, options }).positionals;
  if (core.program.commands.some((command) => command.name() === name)) return core;
  const { serviceCommands, serviceHelp } = await import('./service-commands.ts');
  return createProgram(terminal, serviceCommands, serviceHelp);
};
