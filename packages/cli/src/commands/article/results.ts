/** What happened to each file or article. One failure does not stop the others. */
import type { Cli } from '@perennial/cli-kit/cli';
import { CliFailure, causeOf, exitCode, failure } from '@perennial/cli-kit/failure';
import { apiLocale } from '@perennial/cli-kit/http/api';
import { joined, labelled, lines } from '@perennial/cli-kit/output/format';
import { DomainError } from '@perennial/domain/errors';
import { localized } from '@perennial/messages/localize';
import { t } from './messages.ts';

const outcomes = ['created', 'updated', 'unchanged', 'published', 'skipped', 'failed'] as const;

/** `notes` has the cause of a failure, or the parts that were left out. */
export type Result = {
  file: string;
  outcome: (typeof outcomes)[number];
  no?: string | undefined;
  notes: string[];
};

const fatal: readonly number[] = [exitCode.auth, exitCode.unavailable, exitCode.limit];

/** Rethrows an error that every other file would have too. */
export const failed = (cli: Cli, file: string, error: unknown, no?: string): Result => {
  if (cli.signal.aborted || (error instanceof CliFailure && fatal.includes(error.code))) throw error;
  const cause = error instanceof DomainError ? localized(error.text, apiLocale(cli)).message : causeOf(error);
  return { file, outcome: 'failed', no, notes: error instanceof CliFailure ? error.lines : [cause] };
};

/** @throws CliFailure if anything failed. */
export const printResults = (cli: Cli, items: Result[], nextStep?: string): void => {
  const counts = Object.groupBy(items, ({ outcome }) => outcome);
  const nameOf = (outcome: Result['outcome']): string => t(`article.outcome.${outcome}`);
  const totals = outcomes.map((one) => counts[one] && labelled(nameOf(one), `${counts[one].length}`));
  cli.printResult({ items }, () =>
    lines(
      ...items.flatMap(({ file, outcome, no, notes }) => [
        labelled(file, joined(' ', nameOf(outcome), no)),
        ...notes.map((note) => `  ${note}`),
      ]),
      `\n${joined(' · ', ...totals)}`,
      nextStep,
    ),
  );
  if (counts.failed) throw failure(t('article.someFailed', { count: counts.failed.length }));
};
