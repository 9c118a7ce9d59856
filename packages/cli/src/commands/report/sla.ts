import type { AddCommands } from '@perennial/cli-kit/cli';
import { reportSaved } from '@perennial/cli-kit/files/write';
import { download, type Queried, query } from '@perennial/cli-kit/http/reporting';
import { locale, named, t } from '@perennial/cli-kit/language';
import { choice, periodCommand, reportPeriod } from '@perennial/cli-kit/options/common';
import {
  formatDuration,
  formatMoney,
  formatTime,
  joined,
  lines,
  paragraphs,
} from '@perennial/cli-kit/output/format';
import { heading, type Row, wideTable } from '@perennial/cli-kit/output/table';
import { coveredShare, gapsText, noneText, unmeasuredLines } from '@perennial/compose/unmeasured';
import { levelsWithNothingDue } from '@perennial/domain/contracts/attainment/idle-levels';
import { cuts } from '@perennial/domain/contracts/attainment/rules';
import type { Coverage } from '@perennial/domain/contracts/coverage/rules';
import { entitlementsTable } from '../entitlement/index.ts';

const attainmentOf = (pct: number | null, coverage?: Coverage): string =>
  pct === null ? '-' : coveredShare(pct, coverage, locale());

const noTargets = (): string => t('report.noTargets');

/** Times are in the contract's time zone. */
const reportSheet = (report: Queried<'sla.report'>): string => {
  const { id, timeZone } = report.contract;
  const isWhole = noneText(report.unmeasured, locale()) === undefined;
  const idle = levelsWithNothingDue(report.rows);
  const clockOf = ({ level, kind, clock }: { level: string; kind: string; clock: string }): Row => ({
    level,
    kind: named('clockKind', kind),
    clock: named('clock', clock),
  });
  return paragraphs(
    joined(
      ' · ',
      id,
      report.period.name,
      t('report.tickets', { count: report.tickets }),
      t('output.asOf', { time: `${formatTime(report.asOf, timeZone)} ${timeZone}` }),
    ),
    lines(...unmeasuredLines(report, locale())),
    wideTable(
      report.rows.map((row) => {
        const { due, met, breached, running, pct } = row;
        return {
          ...clockOf(row),
          targetsDue: due,
          met,
          breached,
          running,
          attainment: attainmentOf(pct, report.unmeasured?.coverage),
        };
      }),
    ) ||
      (isWhole && noTargets()),
    isWhole && idle.length > 0 && t('report.nothingDue', { levels: idle.join(', ') }),
    wideTable(
      report.breaches.map((breach) => ({
        ticket: breach.ticket,
        ...clockOf(breach),
        due: formatTime(breach.dueAt, timeZone),
        completed: formatTime(breach.stoppedAt, timeZone),
        overrun: formatDuration(breach.overrunMs),
        title: breach.title,
      })),
    ) ||
      (isWhole && t('report.noBreaches')),
    wideTable(
      report.credits.map(({ id, state, amount, uncapped, currency }) => ({
        credit: id,
        state: named('creditState', state),
        amount: formatMoney(amount, currency),
        beforeCaps: formatMoney(uncapped, currency),
      })),
    ),
    entitlementsTable(report.entitlements),
  );
};

export const addSla: AddCommands = (program, cli) => {
  const sla = program.command('sla');

  periodCommand(sla, 'report', cli)
    .option('--xlsx <file>')
    .action(async ({ xlsx, ...input }) => {
      const report = await query(cli, 'sla.report', input);
      if (xlsx !== undefined) {
        await download(cli, 'sla.xlsx', input, xlsx);
        cli.err(`${reportSaved({ file: xlsx })}\n`);
      }
      cli.printResult(report, reportSheet);
    });

  sla
    .command('attainment')
    .addOption(reportPeriod(cli))
    .addOption(choice('--by <what>', cuts).default('customer' as const))
    .action(async ({ period, by }) =>
      cli.printResult(await query(cli, 'sla.kept', { period, by }), ({ rows, total, gaps }) => {
        const rowOf = (name: string, { key, due, met, pct }: NonNullable<typeof total>): Row => ({
          [by]: name,
          targetsDue: due,
          met,
          attainment: attainmentOf(pct, by === 'customer' ? gaps?.[key] : undefined),
        });
        const groups = rows.map((row) => rowOf(row.key || t('report.noGroup'), row));
        const note = gapsText(gaps, locale());
        return total
          ? paragraphs(wideTable([...groups, rowOf(heading('total'), total)]), note)
          : (note ?? noTargets());
      }),
    );
};
