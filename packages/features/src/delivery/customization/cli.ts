import type { AddCommands } from '@perennial/cli-kit/cli';
import type { BodyOf } from '@perennial/cli-kit/http/api';
import { locale } from '@perennial/cli-kit/language';
import { bodyOptions, required } from '@perennial/cli-kit/options/body';
import { choice, pagedCommand } from '@perennial/cli-kit/options/common';
import { number } from '@perennial/cli-kit/options/kinds';
import { decimal } from '@perennial/cli-kit/options/parse';
import { formatMoney } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import type { Customization } from '@perennial/client/client';
import { riskClasses } from '@perennial/domain/delivery/change/rules';
import { agreementText, customizationMessages } from './messages.ts';
import { agreementChannels, customizationStates } from './rules.ts';

const agreed = { flags: '--agreed <via>', parse: (via: string) => ({ via }) };

const rowOf = ({ no, site, state, estimate, delivery, title }: Customization) => {
  const t = customizationMessages(locale());
  const hours = (delivery ?? estimate)?.hours;
  return {
    no,
    site,
    state: t(`customization.${state}`),
    estimate: hours && t('unit.h', { value: hours }),
    amount: estimate?.currency && formatMoney(estimate.price, estimate.currency),
    due: estimate?.dueOn,
    title,
  };
};

const agreementOf = ({ estimate, delivery }: Customization): string | undefined => {
  const part = delivery ?? estimate;
  return part?.agreed ? agreementText(part.agreed, locale()) : part?.approval;
};

const sheet = (record: Customization): string =>
  facts({
    ...rowOf(record),
    description: record.description,
    note: (record.delivery ?? record.estimate)?.note,
    approval: agreementOf(record),
    reason: record.remark,
  });

export const commands: AddCommands = (program, cli) => {
  const parent = program.command('customization');
  parent
    .command('request')
    .requiredOption('--site <id>')
    .requiredOption('--title <text>')
    .requiredOption('--description <text>')
    .option('--ticket <no>')
    .action((body) => cli.print(cli.intake.post('/v1/customizations', { body }), sheet));
  pagedCommand(parent, 'list')
    .option('--site <id>')
    .addOption(choice('--state <state>', customizationStates))
    .action((query) =>
      cli.printPage(cli.intake.get('/v1/customizations', { query }), (items) => table(items.map(rowOf))),
    );
  parent
    .command('show')
    .argument('<no>')
    .action((no) => cli.print(cli.intake.get('/v1/customizations/{no}', { no }), sheet));

  const estimate = parent.command('estimate').argument('<no>');
  const estimated = bodyOptions<BodyOf<'/v1/customizations/{no}/estimate'>>(estimate, cli, {
    hours: { flags: '--hours <n>', parse: decimal },
    price: number('--price <minor-units>'),
    product: '--product <id>',
    agreed,
    dueOn: required('--due <date>'),
    note: required('--note <text>'),
  });
  estimate.action((no) =>
    cli.print(cli.intake.post('/v1/customizations/{no}/estimate', { no, body: estimated() }), sheet),
  );

  const deliver = parent.command('deliver').argument('<no>');
  const delivered = bodyOptions<BodyOf<'/v1/customizations/{no}/deliver'>>(deliver, cli, {
    hours: { flags: '--hours <n>', parse: decimal },
    worksWith: '--works-with <range>',
    agreed,
    note: required('--note <text>'),
  });
  deliver.action((no) =>
    cli.print(cli.intake.post('/v1/customizations/{no}/deliver', { no, body: delivered() }), sheet),
  );

  parent
    .command('agree')
    .argument('<no>')
    .addOption(choice('--via <via>', agreementChannels).makeOptionMandatory())
    .option('--name <text>')
    .action((no, body) => cli.print(cli.intake.post('/v1/customizations/{no}/agree', { no, body }), sheet));

  parent
    .command('withdraw')
    .argument('<no>')
    .requiredOption('--reason <text>')
    .action((no, body) =>
      cli.print(cli.intake.post('/v1/customizations/{no}/withdraw', { no, body }), sheet),
    );

  const protocol = parent.command('protocol-change');
  const change = bodyOptions<BodyOf<'/v1/interface-changes'>>(protocol, cli, {
    kind: '--kind <kind>',
    interfaces: { flags: '--interface <id>', repeat: true },
    version: required('--to <version>'),
    risk: required('--risk <class>', { choices: riskClasses }),
    reason: required('--reason <text>'),
    impact: required('--impact <text>'),
    rollbackPlan: required('--rollback-plan <text>'),
  });
  protocol.action(() =>
    cli.print(cli.intake.post('/v1/interface-changes', { body: change() }), ({ items }) =>
      table(
        items.map(({ no, customer, sites, items }) => ({
          no,
          customer,
          sites: sites.join(', '),
          interfaces: items.join(', '),
        })),
      ),
    ),
  );
};
