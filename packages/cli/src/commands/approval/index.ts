import { InvalidArgumentError } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { usage } from '@perennial/cli-kit/failure';
import { t } from '@perennial/cli-kit/language';
import { choice, integer, pagedCommand, parsed, time } from '@perennial/cli-kit/options/common';
import { unchecked } from '@perennial/cli-kit/options/parse';
import { requireReason, withRequiredReason } from '@perennial/cli-kit/options/reason';
import type { Role } from '@perennial/domain/scope/rules';
import { addApprove } from './approve.ts';
import { approvalSheet, approvalsTable } from './render.ts';

const sha256 = (text: string): string => {
  if (/^[0-9a-f]{64}$/.test(text)) return text;
  throw new InvalidArgumentError(t('approval.hashFormat'));
};

const signatureId = (text: string): string => {
  if (/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(text)) return text;
  throw new InvalidArgumentError(t('approval.signatureFormat'));
};

export const addApprovals: AddCommands = (program, cli) => {
  const { intake } = cli;
  addApprove(program, cli);
  const approvals = program.command('approvals');
  const command = (name: string) => approvals.command(name).argument('<no>');

  pagedCommand(approvals, 'list')
    .option('--mine')
    .addOption(choice('--state <state>', ['pending', 'approved', 'executing', 'rejected', 'expired']))
    .option('--subject <type/id>')
    .action(({ mine, ...query }) =>
      cli.printPage(
        intake.get('/v1/approvals', { query: { waitingFor: mine && 'me', ...query } }),
        approvalsTable,
      ),
    );

  command('show').action((no) => cli.print(intake.get('/v1/approvals/{no}', { no }), approvalSheet));

  command('delegate')
    .requiredOption('--to <person>')
    .addOption(parsed('--role <role>', unchecked<Role>).makeOptionMandatory())
    .addOption(time('--since <instant>', cli))
    .addOption(time('--until <instant>', cli).makeOptionMandatory())
    .option('--reason <text>')
    .action(async (no, options) => {
      const body = await withRequiredReason(cli, options);
      await cli.print(intake.post('/v1/approvals/{no}/delegate', { no, body }), approvalSheet);
    });

  command('revoke')
    .addOption(parsed('--signature <id>', signatureId).makeOptionMandatory())
    .option('--reason <text>')
    .action(async (no, { signature, reason }) => {
      const body = { signature, reason: await requireReason(cli, reason) };
      await cli.print(intake.post('/v1/approvals/{no}/revoke', { no, body }), approvalSheet);
    });

  command('edited')
    .addOption(integer('--record-version <n>').makeOptionMandatory())
    .addOption(parsed('--hash <sha256>', sha256).makeOptionMandatory())
    .option('--statement-zh <text>')
    .option('--statement-en <text>')
    .requiredOption('--reason <text>')
    .action((no, { recordVersion: version, hash, statementZh: zh, statementEn: en, reason }) => {
      if ((zh === undefined) !== (en === undefined)) throw usage(t('approval.bothStatements'));
      const statement = zh === undefined || en === undefined ? undefined : { 'zh-CN': zh, en };
      const body = { record: { version, hash, statement }, reason };
      return cli.print(intake.post('/v1/approvals/{no}/edited', { no, body }), approvalSheet);
    });

  command('begin').action((no) =>
    cli.print(intake.post('/v1/approvals/{no}/begin-execution', { no, body: {} }), approvalSheet),
  );
};
