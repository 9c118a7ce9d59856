import type { AddCommands } from '@perennial/cli-kit/cli';
import { t } from '@perennial/cli-kit/language';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { labelled } from '@perennial/cli-kit/output/format';
import { registerOf } from '../register/rows.ts';

export const addWebhooks: AddCommands = (program, cli) => {
  const webhooks = registerOf(cli, 'webhooks');
  const webhook = program.command('webhook');
  for (const [name, active] of [
    ['enable', true],
    ['disable', false],
  ] as const)
    webhook
      .command(name)
      .argument('<id>')
      .option('--reason <text>')
      .action(async (id, options) => {
        const reason = await requireReason(cli, options.reason);
        // The response has no secret, and a row without one keeps the stored secret.
        const { body: row } = await webhooks.get(id);
        await cli.print(webhooks.put({ ...row, active }, reason), () =>
          labelled(id, t(active ? 'register.enabled' : 'register.disabled')),
        );
      });
};
