/** Takes each answer from its option, or else asks for it at the terminal. */
import type { Cli } from '@perennial/cli-kit/cli';
import { usage } from '@perennial/cli-kit/failure';
import { locale, t } from '@perennial/cli-kit/language';
import { optionName } from '@perennial/cli-kit/options/check';
import { labelled } from '@perennial/cli-kit/output/format';
import type { UpgradeSetup } from '@perennial/client/client';
import { messageOfIssue } from '@perennial/domain/input/faults';
import { cli as cliEn, setup as setupEn } from '@perennial/features/customers/upgrade-setup/messages/en';
import { cli as cliZh, setup as setupZh } from '@perennial/features/customers/upgrade-setup/messages/zh-CN';
import { type Answer, type AnswerName, answers } from '@perennial/features/customers/upgrade-setup/model';
import { localize } from '@perennial/messages/localize';
import { defineMessages } from '@perennial/messages/translate';

export type Options = Partial<Record<AnswerName, string>>;
type Named = { id: string; name: string };

const messages = defineMessages({ ...setupEn, ...cliEn }, { ...setupZh, ...cliZh });

export const u: ReturnType<typeof messages> = (code, ...params) => messages(locale())(code, ...params);

export const readSetup = async (cli: Cli): Promise<UpgradeSetup> =>
  (await cli.intake.get('/v1/upgrade-setup')).body;

/** These are never options. They are typed unseen, or piped in. */
const secrets: readonly AnswerName[] = ['database', 'reader'];

/** An empty answer takes `suggested`. A wrong answer is asked for again; a wrong or missing option is a usage error. */
export const ask = async <Name extends AnswerName>(
  cli: Cli,
  options: Options,
  name: Name,
  suggested?: string,
): Promise<Answer<Name>> => {
  const [schema, isSecret] = [answers[name], secrets.includes(name)];
  const text = u(`ask.${name as AnswerName}`);
  const plain = schema.safeParse(undefined).success ? u('optional', { question: text }) : text;
  const question = suggested ? `${text} [${suggested}]` : plain;
  for (;;) {
    const given =
      options[name] ?? ((await (isSecret ? cli.secret : cli.line)?.(question))?.trim() || suggested);
    const { success, data, error } = schema.safeParse(given?.trim() || undefined);
    if (success) return data as Answer<Name>;
    const problems = error.issues.map((issue) => localize(messageOfIssue(issue), locale()));
    if (!cli.line || options[name] !== undefined)
      throw usage(
        given || isSecret
          ? labelled(isSecret ? text : optionName(name), ...problems)
          : labelled(t('usage.missingOption', { name: optionName(name) }), text),
      );
    if (given) cli.err(`${problems.join('\n')}\n`);
  }
};

/** Finds a record by its ID, or else by its name. @throws CliFailure if several have that name. */
export const findNamed = <Row extends Named>(rows: readonly Row[], name: string): Row | undefined => {
  const byId = rows.find(({ id }) => id === name);
  const found = byId ? [byId] : rows.filter((row) => row.name === name);
  if (found.length > 1) throw usage(u('ambiguous', { name, choices: found.map(({ id }) => id).join(', ') }));
  return found[0];
};

export const requireNamed = <Row extends Named>(rows: readonly Row[], name: string): Row => {
  const found = findNamed(rows, name);
  if (!found) throw usage(u('unknown', { name, choices: rows.map((row) => row.name).join(', ') }));
  return found;
};

/** Asks only if there is a choice. */
export const choose = async <Row extends Named>(
  cli: Cli,
  options: Options,
  name: 'customer' | 'product',
  rows: readonly Row[],
): Promise<Row> => {
  const [first, second] = rows;
  if (!first) throw usage(u(`none.${name}`));
  return second || options[name] ? requireNamed(rows, await ask(cli, options, name)) : first;
};
