import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { CliFailure, exitCode, usage } from '@perennial/cli-kit/failure';
import { decode, readBytes } from '@perennial/cli-kit/files/read';
import { t } from '@perennial/cli-kit/language';
import { labelled, lines } from '@perennial/cli-kit/output/format';
import type { AuditVerification } from '@perennial/client/client';

const readCheckpoint = async (cli: Cli, file: string | undefined): Promise<string | undefined> =>
  file === undefined ? undefined : decode(await readBytes(cli, file));

const verificationText = ({ size, events, unsealed, notes = [], checkpoint }: AuditVerification): string =>
  lines(t('audit.verified', { count: size ?? events ?? 0, unsealed: unsealed ?? 0 }), ...notes, checkpoint);

export const addAudit: AddCommands = (program, cli) => {
  const { intake } = cli;
  const audit = program.command('audit');

  audit
    .command('verify')
    .option('--stream <stream>')
    .option('--checkpoint <file>')
    .option('--bundle <folder>')
    .option('--trust <key>')
    .action(async ({ stream, bundle, trust, checkpoint: file }) => {
      const checkpoint = await readCheckpoint(cli, file);
      if (bundle !== undefined) {
        if (stream !== undefined) throw usage(t('usage.conflict', { name: '--bundle', other: '--stream' }));
        const { verifyFolder } = await import('./verify-bundle.ts');
        return verifyFolder(cli, bundle, { key: trust, checkpoint });
      }
      if (trust !== undefined) throw usage(t('audit.trustNeedsBundle'));
      const reply = await intake.get('/v1/audit/verify', { query: { stream, checkpoint } });
      const { ok, bad } = reply.body;
      if (bad || ok !== true)
        throw new CliFailure(exitCode.other, [labelled(t('audit.failed'), bad?.what, bad?.why)], reply.text);
      await cli.print(reply, verificationText);
    });

  audit
    .command('export')
    .requiredOption('--period <period>')
    .requiredOption('--out <folder>')
    .option('--customer <id>')
    .action(async ({ out, ...query }) => (await import('./export.ts')).exportBundle(cli, query, out));

  audit
    .command('restored')
    .requiredOption('--reason <text>')
    .option('--checkpoint <file>')
    .action(async ({ reason, checkpoint }) => {
      const body = { reason, checkpoint: await readCheckpoint(cli, checkpoint) };
      await cli.print(intake.post('/v1/audit/restored', { body }), ({ text }) => text);
    });
};
