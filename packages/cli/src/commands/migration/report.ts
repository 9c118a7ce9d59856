import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { failure, usage } from '@perennial/cli-kit/failure';
import { decode, readBytes } from '@perennial/cli-kit/files/read';
import { formatOf, reportFormats, reportSaved } from '@perennial/cli-kit/files/write';
import { download } from '@perennial/cli-kit/http/reporting';
import { parseJson } from '@perennial/cli-kit/json';
import { locale, t } from '@perennial/cli-kit/language';
import { choice } from '@perennial/cli-kit/options/common';
import { labelled, lines } from '@perennial/cli-kit/output/format';
import type { MigrationReport } from '@perennial/client/client';
import { differencesOf } from '@perennial/domain/delivery/migration/report/differences';
import type { JsonValue } from '@perennial/domain/platform/audit/rules';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalize } from '@perennial/domain/platform/signature/canonicalize';
import { type ClaimName, storedReport } from './prove.ts';

type Verdict = { genuine: boolean; judged: ClaimName; detail: string };

/** Compares a copy with the audit log, by the hash of the file or of its JSON. */
const verdictOf = (
  bytes: Uint8Array,
  copy: object | undefined,
  { trail }: MigrationReport['document'],
): Verdict => {
  if (trail.brokenAt !== undefined) return { genuine: false, judged: 'trailBroken', detail: trail.why ?? '' };
  const file = textHash(bytes);
  const hash = copy ? textHash(canonicalize(copy)) : file;
  if (hash === trail.recorded) return { genuine: true, judged: 'reportGenuine', detail: hash };
  const issued = trail.issued.find((one) => one.file === file);
  return issued
    ? { genuine: true, judged: 'reportIssued', detail: `${issued.format}, ${issued.at}` }
    : { genuine: false, judged: 'reportForged', detail: file };
};

const verify = async (cli: Cli, given: string | undefined, file: string): Promise<void> => {
  const bytes = await readBytes(cli, file);
  const copy = parseJson<{ no?: string }>(decode(bytes));
  const no = given ?? copy?.no;
  if (!no) throw usage(t('migration.verifyNeedsNumber', { file }));
  const { document } = await storedReport(cli, no);
  const verdict = verdictOf(bytes, copy, document);
  const found = (
    copy && verdict.judged === 'reportForged'
      ? differencesOf(copy, (document.report ?? null) as JsonValue)
      : []
  ).map((one) => ({
    path: one.path,
    copy: JSON.stringify(one.reported),
    recorded: JSON.stringify(one.recomputed),
  }));
  const summary = t(`migration.claim.${verdict.judged}`);
  const differences = found.map((one) => `${one.path}: ${one.copy}, on record ${one.recorded}`);
  cli.printResult({ no, ...verdict, differences }, () =>
    lines(labelled(summary, verdict.detail), ...found.map((one) => t('migration.difference', one))),
  );
  if (!verdict.genuine) throw failure(labelled(file, summary));
};

export const addMigrationReport: AddCommands = (migrate, cli) => {
  migrate
    .command('report')
    .argument('[no]')
    .addOption(choice('--format <format>', reportFormats))
    .option('--out <file>')
    .option('--verify <file>')
    .action(async (no, options) => {
      if (options.verify !== undefined) return verify(cli, no, options.verify);
      if (no === undefined) throw usage(t('usage.missingArgument', { name: 'no' }));
      const format = formatOf(options, reportFormats);
      const file = options.out ?? `${no}-${locale()}.${format}`;
      await download(cli, `migration.${format}`, { run: no }, file);
      cli.printResult({ no, format, lang: locale(), file }, reportSaved);
    });

  const reconciliationFormats = [...reportFormats, 'xlsx'] as const;
  migrate
    .command('reconciliation')
    .argument('<no>')
    .addOption(choice('--format <format>', reconciliationFormats))
    .option('--out <file>')
    .action(async (no, options) => {
      const format = formatOf(options, reconciliationFormats);
      const file = options.out ?? `${no}-reconciliation-${locale()}.${format}`;
      await download(cli, `reconciliation.${format}`, { run: no }, file);
      cli.printResult({ no, format, lang: locale(), file }, reportSaved);
    });

  migrate
    .command('mapping')
    .argument('<no>')
    .option('--out <file>')
    .action(async (no, { out }) => {
      const file = out ?? `${no}-${locale()}.xlsx`;
      await download(cli, 'migration.xlsx', { run: no }, file);
      cli.printResult({ no, format: 'xlsx', lang: locale(), file }, reportSaved);
    });
};
