/** Help text and usage errors in the user's language. */
import {
  type Argument,
  Command,
  type CommandUnknownOpts,
  type ErrorOptions,
  type HelpConfiguration,
  type Option,
} from '@commander-js/extra-typings';
import { usage } from '@perennial/cli-kit/failure';
import { locale, t } from '@perennial/cli-kit/language';
import { widthOf, wrap } from '@perennial/cli-kit/output/fit';
import { joined, labelled } from '@perennial/cli-kit/output/format';
import { help as en } from '@perennial/messages/en/cli/help/index';
import type { Catalogue, Locale } from '@perennial/messages/translate';
import { help as zhCN } from '@perennial/messages/zh-CN/cli/help/index';

/** `['ticket', 'show']` */
const pathOf = (command: CommandUnknownOpts): string[] =>
  command.parent ? [...pathOf(command.parent), command.name()] : [];

/** The keys to try for an option or argument, e.g. `ticket hold --reason`, `ticket --reason` and `--reason`. */
const keysOf = (path: string[], term: string): string[] =>
  [...path, term].map((_, i) => [...path.slice(0, path.length - i), term].join(' '));

export type Help = Record<Locale, Catalogue>;

export const helpTexts = (modules?: Help): Catalogue => ({
  ...(locale() === 'en' ? en : zhCN),
  ...modules?.[locale()],
});

/** Fills in the missing descriptions of a command tree from the catalogues in `cli/help`, which are keyed by command path. */
export const describe = (command: CommandUnknownOpts, texts: Catalogue): void => {
  const path = pathOf(command);
  const key = path.join(' ') || command.name();
  const find = (term: string): string => texts[keysOf(path, term).find((one) => one in texts) ?? ''] ?? '';
  command.description(command.description() || (texts[key] ?? ''));
  for (const option of command.options) option.description ||= find(option.long ?? '');
  for (const argument of command.registeredArguments) argument.description ||= find(`<${argument.name()}>`);
  const after = texts[`${key}.after`];
  if (after) command.addHelpText('after', `\n${after}`);
  for (const child of command.commands) describe(child, texts);
};

const withDetails = (
  { description, argChoices, defaultValue }: Option | Argument,
  isRequired = false,
): string => {
  const details = joined(
    locale() === 'en' ? '; ' : '；',
    isRequired && t('usage.required'),
    argChoices && t('usage.choices', { choices: argChoices.join(', ') }),
    typeof defaultValue === 'string' && t('usage.default', { value: defaultValue }),
  );
  return details === '' ? description : t('usage.details', { description, details });
};

const titles = {
  'Usage:': 'usage.title.usage',
  'Arguments:': 'usage.title.arguments',
  'Options:': 'usage.title.options',
  'Commands:': 'usage.title.commands',
} as const;

export const helpConfiguration: HelpConfiguration = {
  styleTitle: (title) => (title in titles ? t(titles[title as keyof typeof titles]) : title),
  optionDescription: (option) => withDetails(option, option.mandatory),
  argumentDescription: (argument) => withDetails(argument),
  displayWidth: widthOf,
  // Commander wraps only at spaces, which Chinese does not have.
  boxWrap: (text, width) => wrap(text, width).join('\n'),
};

/** Commander has no hook for translations, so the names in its English message are reused under the error's code. */
const usageLines = (command: CommandUnknownOpts, code: string | undefined, message: string): string[] => {
  const [name = '', other = ''] = [...message.matchAll(/'([^']*)'/g)].map((match) => match[1]);
  const suggestion = /\n\(Did you mean (?:one of )?(.*)\?\)$/.exec(message)?.[1];
  const suggested = suggestion === undefined ? [] : [t('usage.suggestion', { suggestion })];
  switch (code) {
    case 'commander.unknownCommand':
      return [t('usage.unknownCommand', { name }), ...suggested];
    case 'commander.unknownOption':
      return [t('usage.unknownOption', { name }), ...suggested];
    case 'commander.missingArgument':
      return [t('usage.missingArgument', { name })];
    case 'commander.optionMissingArgument':
      return [t('usage.missingValue', { name })];
    case 'commander.conflictingOption':
      return [t('usage.conflict', { name, other })];
    case 'commander.excessArguments': {
      const extra = command.args.slice(command.registeredArguments.length).join(' ');
      return [t('usage.excessArguments', { extra })];
    }
    case 'commander.missingMandatoryOptionValue':
      // Commander names only the first.
      return command.options
        .filter((option) => option.mandatory && command.getOptionValue(option.attributeName()) === undefined)
        .map(({ flags, description }) => labelled(t('usage.missingOption', { name: flags }), description));
    case 'commander.invalidArgument': {
      const option = /^error: option '(?<name>.*?)' argument '(?<value>.*)' is invalid\. (?<why>.*)$/s;
      const argument =
        /^error: command-argument value '(?<value>.*)' is invalid for argument '(?<name>.*?)'\. (?<why>.*)$/s;
      const {
        name = '',
        value = '',
        why = '',
      } = (option.exec(message) ?? argument.exec(message))?.groups ?? {};
      const choices = /^Allowed choices are (.*)\.$/.exec(why)?.[1];
      return [
        t('usage.invalidValue', { name, value }),
        choices === undefined ? why : t('option.choices', { choices }),
      ];
    }
    default:
      return [message];
  }
};

/** A command that throws its usage errors as `CliFailure`. */
export class LocalizedCommand extends Command {
  override createCommand(name?: string): Command {
    return new LocalizedCommand(name);
  }

  override error(message: string, { code }: ErrorOptions = {}): never {
    const command = ['perennial', ...pathOf(this)].join(' ');
    throw usage(...usageLines(this, code, message), t('usage.seeHelp', { command }));
  }
}
