/** Change freezes. They are rows of the `freezes` register. */

import type { AddCommands } from '@perennial/cli-kit/cli';
import { usage } from '@perennial/cli-kit/failure';
import { bilingual, named, t } from '@perennial/cli-kit/language';
import { integer } from '@perennial/cli-kit/options/common';
import { requireReason, withReason } from '@perennial/cli-kit/options/reason';
import { formatTime, joined, labelled, lines } from '@perennial/cli-kit/output/format';
import { heading, table, wideTable } from '@perennial/cli-kit/output/table';
import type { SiteWindows } from '@perennial/client/client';
import { type RegisterInput, registerOf } from '../register/rows.ts';

type Freeze = RegisterInput<'freezes'>;

/** `2026-02-16 - 2026-02-20`, `month-end cn-office -2 +1`, `holidays cn-office >=7 -1 +0` */
const whenText = (when: Freeze['when']): string =>
  when.kind === 'span'
    ? `${when.from} - ${when.to}`
    : joined(
        ' ',
        named('freezeKind', when.kind),
        when.calendar,
        'minDays' in when && when.minDays !== undefined && `>=${when.minDays}`,
        when.before !== undefined && `-${when.before}`,
        when.after !== undefined && `+${when.after}`,
      );

const freezesTable = (freezes: Freeze[]): string =>
  table(
    freezes.map(({ id, name, when, emergency, customer, site }) => ({
      id,
      name: bilingual(name),
      period: whenText(when),
      emergencyUpgrades: t(emergency ? 'upgrade.emergencyAllowed' : 'upgrade.emergencyBlocked'),
      customer,
      site,
    })),
  );

/** Maintenance windows and freezes in one list, in the site's time zone. */
const scheduleText = ({ site, timeZone, windows, freezes }: SiteWindows): string => {
  const rows = [
    ...windows.map((span) => ({ ...span, description: heading('maintenanceWindow') })),
    ...freezes.map((span) => ({ ...span, description: labelled(heading('freeze'), bilingual(span.name)) })),
  ]
    .sort((a, b) => Date.parse(a.from) - Date.parse(b.from))
    .map(({ from, to, description }) => ({
      from: formatTime(from, timeZone),
      to: formatTime(to, timeZone),
      description,
    }));
  return rows.length === 0 ? t('output.empty') : lines(`${site} (${timeZone})`, wideTable(rows));
};

type WhenOptions = Partial<
  Record<'from' | 'to' | 'monthEnd' | 'holidays', string> & Record<'minDays' | 'before' | 'after', number>
>;

const whenOf = ({ from, to, monthEnd, holidays, minDays, before, after }: WhenOptions): Freeze['when'] => {
  if ([from ?? to, monthEnd, holidays].filter((kind) => kind !== undefined).length === 1) {
    if (monthEnd !== undefined) return { kind: 'month-end', calendar: monthEnd, before, after };
    if (holidays !== undefined) return { kind: 'holidays', calendar: holidays, minDays, before, after };
    if (from !== undefined && to !== undefined) return { kind: 'span', from, to };
  }
  throw usage(t('upgrade.freezePeriod'));
};

export const addFreezes: AddCommands = (program, cli) => {
  const freezes = registerOf(cli, 'freezes');
  const freeze = program.command('freeze');

  freeze
    .command('add')
    .argument('<id>')
    .requiredOption('--zh <name>')
    .requiredOption('--en <name>')
    .option('--from <when>')
    .option('--to <when>')
    .option('--month-end <calendar>')
    .option('--holidays <calendar>')
    .addOption(integer('--min-days <n>'))
    .addOption(integer('--before <n>'))
    .addOption(integer('--after <n>'))
    .option('--customer <id>')
    .option('--site <id>')
    .option('--emergency')
    .option('--reason <text>')
    .action((id, { zh, en, customer, site, emergency, reason: given, ...when }) => {
      const row = { id, name: { zh, en }, customer, site, when: whenOf(when), emergency };
      return cli.print(
        withReason(cli, given, (reason) => freezes.put(row, reason)),
        () => freezesTable([row]),
      );
    });

  freeze
    .command('list')
    .option('--customer <id>')
    .option('--site <id>')
    .option('--cursor <cursor>')
    .action((query) => cli.printPage(freezes.list(query), freezesTable));

  freeze
    .command('remove')
    .argument('<id>')
    .option('--reason <text>')
    .action(async (id, { reason }) =>
      cli.print(freezes.remove(id, await requireReason(cli, reason)), (row) => freezesTable([row])),
    );

  freeze
    .command('calendar')
    .argument('<site>')
    .addOption(integer('--days <n>'))
    .action((id, query) => cli.print(cli.intake.get('/v1/sites/{id}/windows', { id, query }), scheduleText));
};
