import type { AddCommands } from '@perennial/cli-kit/cli';
import { failure } from '@perennial/cli-kit/failure';
import { readUpload } from '@perennial/cli-kit/files/read';
import { inLanguage, locale, t } from '@perennial/cli-kit/language';
import { withReason } from '@perennial/cli-kit/options/reason';
import { joined, labelled, lines, paragraphs } from '@perennial/cli-kit/output/format';
import { grid } from '@perennial/cli-kit/output/table';
import type { PlanAmendment } from '@perennial/client/client';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { diffTable } from './diff.ts';

const texts = () => onboardingMessages(locale());

export const amendmentText = ({
  contract,
  outcome,
  approval,
  diff,
  own,
  errors = [],
}: PlanAmendment): string =>
  lines(
    labelled(contract, joined(' ', texts()(`outcome.${outcome}`), approval)),
    diff.length > 0 && diffTable(diff),
    own.length > 0 && `${texts()('plan.own', { count: own.length })} (${own.join(', ')})`,
    ...errors.map(({ path, message }) => labelled(path, message)),
  );

export const requireApplied = (items: Pick<PlanAmendment, 'contract' | 'outcome'>[]): void => {
  const failed = items.filter(({ outcome }) => outcome === 'failed').map(({ contract }) => contract);
  if (failed.length > 0) throw failure(labelled(texts()('outcome.failed'), failed.join(', ')));
};

export const addServicePlans: AddCommands = (program, cli) => {
  const { intake } = cli;
  const parent = program.command('service-plan');

  parent.command('list').action(() =>
    cli.printPage(intake.get('/v1/service-plans'), (items) =>
      grid(
        [],
        items.map(({ id, name, nameZh, contracts }) => [
          id,
          inLanguage(name, nameZh),
          texts()('plan.contracts', { count: contracts.length }),
        ]),
      ),
    ),
  );

  parent
    .command('show')
    .argument('<id>')
    .action(async (id) => {
      const plan = (await intake.get('/v1/service-plans')).body.items.find((one) => one.id === id);
      if (!plan) throw failure(t('register.noPlan', { id }));
      const { yamlOf } = await import('@perennial/domain/input/yaml/edit');
      cli.printResult(plan.file, yamlOf);
    });

  parent
    .command('save')
    .argument('<file>')
    .option('--reason <text>')
    .action(async (name, options) => {
      const file = await readUpload(cli, name);
      const reply = withReason(cli, options.reason, (reason) =>
        intake.post('/v1/service-plans', { file, reason }),
      );
      await cli.print(reply, ({ id }) => texts()('plan.saved', { id }));
    });

  parent
    .command('apply')
    .argument('<id>')
    .argument('[contracts...]')
    .option('--dry-run')
    .option('--reason <text>')
    .action(async (plan, ids, { dryRun, reason: given }) => {
      const contracts = ids.length > 0 ? ids : undefined;
      const reply = await withReason(cli, given, (reason) =>
        intake.post('/v1/service-plans/apply', { body: { plan, contracts, dryRun, reason } }),
      );
      await cli.printPage(reply, (items) =>
        paragraphs(...items.map(amendmentText), dryRun && t('output.dryRun')),
      );
      requireApplied(reply.body.items);
    });
};
