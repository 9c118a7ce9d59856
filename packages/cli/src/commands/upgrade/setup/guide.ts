/** `perennial upgrade setup`: does each open step that the user may do, and then says who continues. */
import type { Cli } from '@perennial/cli-kit/cli';
import { lines } from '@perennial/cli-kit/output/format';
import type { UpgradeSetup } from '@perennial/client/client';
import { freeId } from '@perennial/domain/customers/register/free-id';
import { roleFor, type SetupStep } from '@perennial/features/customers/upgrade-setup/rules';
import { createCustomer } from '../../register/create-customer.ts';
import { ask, readSetup, u } from './ask.ts';
import { newUpgrade } from './new-upgrade.ts';
import { addSigner } from './person.ts';
import { defineProduct } from './product.ts';
import { connectSite } from './site.ts';
import { testSites } from './test-sites.ts';

const addFirstCustomer = async (cli: Cli): Promise<void> => {
  const name = await ask(cli, {}, 'customer');
  const siteName = await ask(cli, {}, 'site', name);
  const [id, site] = [freeId(name, 'customer', []), freeId(siteName, 'site', [])];
  await createCustomer(cli, { id, name, site, siteName, reason: u('reason') });
};

type Action = { command: string; run: (cli: Cli) => Promise<unknown> };

const signer = (role: string): Action => ({
  command: `upgrade setup person --role ${role}`,
  run: (cli) => addSigner(cli, { role }),
});

/** `command` does the same from a script. */
const actions: Record<SetupStep, Action> = {
  'customer': { command: 'customer add', run: addFirstCustomer },
  'lead': signer('lead'),
  'qa': signer('qa'),
  'customer-owner': signer('customer-owner'),
  'product': { command: 'upgrade setup product', run: (cli) => defineProduct(cli, {}) },
  'staging': { command: 'upgrade setup site --staging', run: (cli) => connectSite(cli, { staging: true }) },
  'site': { command: 'upgrade setup site', run: (cli) => connectSite(cli, {}) },
  'upgrade': { command: 'upgrade new', run: (cli) => newUpgrade(cli, {}) },
};

const checklist = ({ steps }: UpgradeSetup): string =>
  lines(...steps.map(({ step, done }) => `[${done ? 'x' : ' '}] ${u(`step.${step}`)}`));

export const guide = async (cli: Cli): Promise<void> => {
  const setup = await readSetup(cli);
  cli.printResult(setup, checklist);
  if (cli.flags.json) return;
  const open = setup.steps.filter(({ done }) => !done);
  for (const { step, permitted } of open) {
    if (!permitted) return cli.note(`\n${u('handOver', { role: roleFor(step) })}`);
    if (step === 'upgrade') await testSites(cli);
    if (!cli.line) return cli.note(u('nextCommand', { command: `perennial ${actions[step].command}` }));
    cli.note(`\n# ${u(`step.${step}`)}`);
    await actions[step].run(cli);
  }
  if (open.length === 0) cli.note(u('complete'));
};
