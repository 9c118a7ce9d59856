import type { AddCommands } from '@perennial/cli-kit/cli';
import { usage } from '@perennial/cli-kit/failure';
import { locale, t } from '@perennial/cli-kit/language';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { lines } from '@perennial/cli-kit/output/format';
import { grid, heading } from '@perennial/cli-kit/output/table';
import type { HeldCustomer, ReleasedCustomer } from '@perennial/client/client';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';

const heldTable = (items: HeldCustomer[]): string => {
  const o = onboardingMessages(locale());
  return grid(
    [heading('customer'), o('field.name'), o('owner'), o('heldMessages')],
    items.map(({ id, name, owners, messages }) => [
      id,
      name,
      owners.map((one) => `${one.name} ${one.email ?? ''}`).join(', '),
      `${messages}`,
    ]),
  );
};

const releasedText = ({ items }: { items: ReleasedCustomer[] }): string => {
  const o = onboardingMessages(locale());
  const outcomes = items.flatMap(({ owners }) => owners.map(({ outcome }) => outcome));
  const sum = (count: 'sent' | 'kept'): number => items.reduce((n, one) => n + one[count], 0);
  return lines(
    grid(
      [],
      items.flatMap(({ id, owners }) => owners.map(({ name, outcome }) => [id, name, o(`owner.${outcome}`)])),
    ),
    o('released', {
      count: items.length,
      invited: outcomes.filter((one) => one === 'invited').length,
      sent: sum('sent'),
      kept: sum('kept'),
    }),
    outcomes.includes('notInvited') && t('register.inviteOwners'),
  );
};

export const addHeldCustomers: AddCommands = (parent, cli) => {
  parent.command('held').action(() => cli.printPage(cli.intake.get('/v1/held-customers'), heldTable));

  parent
    .command('release')
    .argument('[ids...]')
    .option('--all')
    .option('--owners-trained-on <date>')
    .option('--reason <text>')
    .action(async (ids, { all, ownersTrainedOn, reason }) => {
      if (all ? ids.length > 0 : ids.length === 0) throw usage(t('register.whichCustomers'));
      const body = {
        customers: all ? ('all' as const) : ids,
        ownersTrainedOn,
        reason: await requireReason(cli, reason),
      };
      await cli.print(cli.intake.post('/v1/held-customers/release', { body }), releasedText);
    });
};
