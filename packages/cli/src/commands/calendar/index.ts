import type { AddCommands } from '@perennial/cli-kit/cli';
import { printExample } from '@perennial/cli-kit/files/example';
import { writeOut } from '@perennial/cli-kit/files/write';
import { locale, t } from '@perennial/cli-kit/language';
import { integer } from '@perennial/cli-kit/options/common';
import { impactSheet } from '../run/render.ts';
import { addCalendarImport, onlyCalendar } from './import.ts';
import { calendarSheet, calendarsTable } from './render.ts';

export const addCalendars: AddCommands = (program, cli) => {
  const { intake } = cli;
  const calendar = program.command('calendar');
  addCalendarImport(calendar, cli);

  calendar.command('list').action(async () => {
    const reply = await intake.get('/v1/calendars');
    await cli.printPage(reply, calendarsTable);
    for (const { id, holidayData } of reply.body.items)
      if (holidayData?.expiring) cli.note(t('calendar.expiring', { id, endsOn: holidayData.endsOn }));
  });

  calendar
    .command('show')
    .argument('<id>')
    .addOption(integer('--version <n>'))
    .addOption(integer('--year <year>'))
    .action((id, { year, ...query }) =>
      cli.print(intake.get('/v1/calendars/{id}', { id, query }), (one) => calendarSheet(one, year)),
    );

  calendar
    .command('impact')
    .argument('[id]')
    .action(async (id) =>
      cli.print(
        intake.get('/v1/calendars/{id}/impact', { id: id ?? (await onlyCalendar(cli, '<id>')) }),
        impactSheet,
      ),
    );

  calendar
    .command('export')
    .argument('<id>')
    .addOption(integer('--year <year>').makeOptionMandatory())
    .option('--out <file>')
    .action(async (id, { year, out }) => {
      const query = { year, locale: locale() };
      const { text } = await intake.get('/v1/calendars/{id}/ics', {
        id,
        query,
        headers: { accept: 'text/calendar' },
      });
      return out === undefined ? cli.out(text) : writeOut(cli, out, text);
    });

  calendar
    .command('example')
    .option('--notice')
    .action(({ notice }) => printExample(cli, notice ? 'holidays-2027.csv' : 'cn-office.yaml'));
};
