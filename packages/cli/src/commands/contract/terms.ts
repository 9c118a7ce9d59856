import type { AddCommands } from '@perennial/cli-kit/cli';
import { locale } from '@perennial/cli-kit/language';
import { lines } from '@perennial/cli-kit/output/format';
import { grid } from '@perennial/cli-kit/output/table';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { amendmentText, requireApplied } from './plans.ts';

export const addServiceTerms: AddCommands = (contract, cli) => {
  const texts = () => onboardingMessages(locale());
  contract.command('pending-terms').action(() =>
    cli.printPage(cli.intake.get('/v1/service-terms'), (items) =>
      grid(
        [],
        items.map((one) => [
          one.contract,
          one.customer,
          texts()(one.assumed.length > 0 ? 'terms.assumed' : 'terms.unentered'),
        ]),
      ),
    ),
  );
  contract
    .command('enter-terms')
    .argument('[ids...]')
    .option('--includes <services>')
    .option('--only')
    .option('--sla <plan>')
    .option('--plan <plan>')
    .option('--keep')
    .option('--unknown')
    .option('--reason <text>')
    .action(async (ids, options) => {
      const body = { ...options, contracts: ids.length > 0 ? ids : ('pending' as const) };
      const reply = await cli.intake.post('/v1/service-terms/confirm', { body });
      await cli.printPage(reply, (items) =>
        lines(...items.map((one) => amendmentText({ ...one, diff: [], own: [] }))),
      );
      requireApplied(reply.body.items);
    });
};
