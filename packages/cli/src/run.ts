import { parseArgs } from 'node:util';
import { CommanderError } from '@commander-js/extra-typings';
import { CliFailure, type ExitCode, exitCode } from '@perennial/cli-kit/failure';
import type { Terminal } from '@perennial/cli-kit/io';
import { withReader } from '@perennial/cli-kit/language';
import { locales } from '@perennial/messages/translate';
import { programFor } from './program.ts';

const isAbort = (error: unknown): boolean => error instanceof Error && error.name === 'AbortError';

/** Failures of operator commands are recognised by shape, so that those modules load only when they are used. */
const hasRemedy = (error: unknown): error is Error & { remedy: string } =>
  error instanceof Error && 'remedy' in error && typeof error.remedy === 'string';

const execute = async (argv: string[], terminal: Terminal): Promise<ExitCode> => {
  const { program, cli } = await programFor(argv, terminal);
  try {
    await program.parseAsync(argv, { from: 'user' });
    return exitCode.ok;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? exitCode.ok : exitCode.usage;
    if (error instanceof CliFailure) {
      if (cli.flags.json && error.json) cli.out(error.json.replace(/\n?$/, '\n'));
      cli.err(`${error.message}\n`);
      return error.code;
    }
    if (hasRemedy(error)) cli.err(`${error.message}\nremedy: ${error.remedy}\n`);
    else if (!cli.signal.aborted || !isAbort(error))
      cli.err(`${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`);
    return exitCode.other;
  }
};

/** Runs one command line (without node and the script) and returns the exit code. Writes only to `terminal`. */
export const run = (argv: string[], terminal: Terminal): Promise<ExitCode> => {
  // Help and usage errors need the language before commander has parsed the options.
  const { lang } = parseArgs({ args: argv, strict: false, options: { lang: { type: 'string' } } }).values;
  const locale = locales.find((one) => one === lang) ?? terminal.settings.lang;
  return withReader({ locale, timeZone: () => terminal.timeZone }, () => execute(argv, terminal));
};
