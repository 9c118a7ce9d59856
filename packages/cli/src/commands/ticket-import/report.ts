/** Counts an import's outcomes and prints its errors and warnings. */

import type { Cli } from '@perennial/cli-kit/cli';
import { apiLocale } from '@perennial/cli-kit/http/api';
import { faultLine } from '@perennial/cli-kit/http/problem';
import { t } from '@perennial/cli-kit/language';
import { lines } from '@perennial/cli-kit/output/format';
import type { FieldError, TicketImportResult } from '@perennial/client/client';
import type { FieldFault } from '@perennial/domain/errors';
import type { Warn } from '@perennial/features/desk/ticket-import/read/entry';
import { localized } from '@perennial/messages/localize';
import { progressBar } from './progress.ts';

/** One text, however many rows it applies to. `line` is the first. */
type Warning = { message: string; count: number; line?: number };

const maxWarnings = 100;

export const importReport = (cli: Cli, file: string, dryRun: boolean, importId: string) => {
  const counts = { closed: 0, open: 0, existing: 0, failed: 0 };
  const errors: FieldError[] = [];
  const warnings = new Map<string, Warning>();
  const bar = progressBar(cli);
  const translate = (fault: FieldFault): FieldError => localized(fault, apiLocale(cli));

  const addWarning = (text: string, line?: number): void => {
    const message = warnings.size < maxWarnings || warnings.has(text) ? text : t('ticketImport.moreWarnings');
    const known = warnings.get(message) ?? { message, count: 0, ...(line === undefined ? {} : { line }) };
    warnings.set(message, { ...known, count: known.count + 1 });
  };
  const warn: Warn = (message, line) =>
    addWarning(translate({ path: '', code: 'warning', ...message }).message, line);

  const warningLine = ({ message, count, line }: Warning): string =>
    line === undefined
      ? t('ticketImport.warning', { message })
      : t('ticketImport.rowWarning', { message, count, line });

  return {
    counts,
    warn,
    translate,
    add: (line: number, result: TicketImportResult): void => {
      counts[result.outcome] += 1;
      for (const { message } of result.warnings) addWarning(message, line);
      for (const error of result.errors)
        if (cli.flags.json) errors.push({ ...error, line });
        else {
          bar.clear();
          cli.out(`${faultLine(file, { ...error, line })}\n`);
        }
    },
    show: (share: number): void =>
      bar.show(
        share,
        t('ticketImport.progress', {
          count: Object.values(counts).reduce((a, b) => a + b),
          failed: counts.failed,
        }),
      ),
    clear: bar.clear,
    print: (): void => {
      bar.clear();
      const imported = counts.closed + counts.open;
      const isStored = !dryRun && imported > 0;
      const summary = {
        file,
        ...(isStored && { importId }),
        dryRun,
        imported,
        ...counts,
        errors,
        warnings: [...warnings.values()],
      };
      cli.printResult(summary, () =>
        lines(
          ...summary.warnings.map(warningLine),
          isStored && t('ticketImport.id', { importId }),
          t(dryRun ? 'ticketImport.checked' : 'ticketImport.done', { imported, ...counts }),
        ),
      );
    },
  };
};
