import type { AddCommands } from '@perennial/cli-kit/cli';
import { planFiles } from '@perennial/cli-kit/files/plan';
import { t } from '@perennial/cli-kit/language';
import { choice, pagedCommand } from '@perennial/cli-kit/options/common';
import { labelled, lines, paragraphs } from '@perennial/cli-kit/output/format';
import { addWatch } from '@perennial/cli-kit/output/live';
import { heading } from '@perennial/cli-kit/output/table';
import { runStates } from '@perennial/domain/delivery/migration/run/rules';
import { addApprove, nextApproval } from '../approval/approve.ts';
import { addMigrateInit } from './init.ts';
import { addLaterWrites } from './later-writes.ts';
import { renderMigration, renderMigrationLine } from './progress.ts';
import { addProve } from './prove.ts';
import { addQuarantine } from './quarantine.ts';
import { downtimeText, migrationSheet, migrationsTable, previewSheet, ruleCountsSheet } from './render.ts';
import { addMigrationReport } from './report.ts';
import { addMigrationSteps } from './steps.ts';
import { addUploads } from './uploads.ts';

export const addMigrations: AddCommands = (program, cli) => {
  const { intake } = cli;
  const migrate = program.command('migrate');
  const command = (name: string) => migrate.command(name).argument('<no>');
  const plans = planFiles(cli, {
    loadParser: async () => (await import('@perennial/domain/delivery/migration/plan/read')).parsePlan,
    check: (file) => intake.post('/v1/migrations/check', { file }),
    create: (file, idempotencyKey) => intake.post('/v1/migrations', { file, idempotencyKey }),
  });

  addUploads(migrate, cli);
  addMigrateInit(migrate, cli);

  plans.addValidate(migrate, ({ summary }) =>
    summary.downtime ? labelled(heading('downtime'), downtimeText(summary)) : '',
  );

  migrate
    .command('plan')
    .argument('<file>')
    .action((name) =>
      plans.check(name, ({ summary }, findings) =>
        paragraphs(previewSheet(summary), lines(findings, t('migration.preview'))),
      ),
    );

  migrate
    .command('start')
    .argument('<plan>')
    .option('--ticket <no>')
    .option('--open-only')
    .action(async (plan, { openOnly, ...links }) => {
      const { no, idempotencyKey } = await plans.runOf(plan, /^M-\d+$/, links);
      if (openOnly) return cli.print(intake.get('/v1/migrations/{no}', { no }), migrationSheet);
      await cli.print(
        intake.post('/v1/migrations/{no}/start', { no, body: {}, idempotencyKey }),
        migrationSheet,
      );
      cli.note(t('migration.follow', { no }));
    });

  pagedCommand(migrate, 'list')
    .addOption(choice('--state <state>', runStates))
    .option('--site <id>')
    .option('--customer <id>')
    .action((query) => cli.printPage(intake.get('/v1/migrations', { query }), migrationsTable));

  command('show')
    .option('--all-tables')
    .action((no, { allTables }) =>
      cli.print(intake.get('/v1/migrations/{no}', { no }), (run) =>
        paragraphs(migrationSheet(run, allTables), ruleCountsSheet(run)),
      ),
    );

  addWatch(migrate, cli, '/v1/migrations/{no}/progress', {
    sheet: renderMigration,
    line: renderMigrationLine,
  });

  addApprove(migrate, cli, async (no) =>
    nextApproval(cli, 'migration', (await intake.get('/v1/migrations/{no}', { no })).body),
  );

  plans.addReplace(
    migrate,
    'edit-plan',
    (upload) => intake.post('/v1/migrations/{no}/edit-plan', upload),
    migrationSheet,
  );

  command('reload')
    .argument('[file]')
    .option('--reason <text>')
    .action(async (no, file, options) => {
      const body = { ...options, ...(file !== undefined && { plan: await plans.textOf(file) }) };
      const reply = await intake.post('/v1/migrations/{no}/reload', { no, body });
      await cli.print(reply, migrationSheet);
      cli.note(t('migration.follow', { no: reply.body.no }));
    });

  for (const add of [addMigrationSteps, addQuarantine, addLaterWrites, addProve, addMigrationReport])
    add(migrate, cli);
};
