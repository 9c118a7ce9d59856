import { messageOfIssue } from '@perennial/domain/input/faults';
import { localize } from '@perennial/messages/localize';
import { usage } from '../failure.ts';
import { locale, t } from '../language.ts';
import { labelled } from '../output/format.ts';

type Issue = Parameters<typeof messageOfIssue>[0];
type Schema<T> = {
  safeParse: (value: unknown) => { success: true; data: T } | { success: false; error: { issues: Issue[] } };
};

/** `siteName` is `--site-name`. */
export const optionName = (field: string): string =>
  `--${field.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

/** Validates options against a schema with the same field names. @throws CliFailure with one line per error. */
export const checkOptions = <T>(schema: Schema<T>, options: Record<string, unknown>): T => {
  const checked = schema.safeParse(options);
  if (checked.success) return checked.data;
  const lineOf = (issue: Issue): string => {
    const field = String(issue.path[0]);
    const name = optionName(field);
    return options[field] === undefined
      ? t('usage.missingOption', { name })
      : labelled(name, localize(messageOfIssue(issue), locale()));
  };
  throw usage(...checked.error.issues.map(lineOf));
};
