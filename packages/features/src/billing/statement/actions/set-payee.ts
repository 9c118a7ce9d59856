import { textHash } from '@perennial/domain/platform/hash/text';
import type { Scope } from '@perennial/domain/scope/rules';
import { dayAt } from '@perennial/domain/time/china';
import { changesOf } from '@perennial/store/customers/register/changes-of';
import { notify } from '@perennial/store/platform/notification/notify';
import { administrators } from '@perennial/store/platform/notification/recipients';
import type { UseCaseDeps } from '../../../deps.ts';
import { nameOf } from '../../../platform/people/actions/name-of.ts';
import { accountMessages } from '../messages.ts';
import type { Payee } from '../model.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'> & { consoleUrl: string };

const accountText = ({ accountName, bank, account }: Payee): string =>
  [accountName, bank, account].join(' · ');

/** A new bank account redirects the customers' money, so it is never stored without its alert to the administrators. */
export const setPayee = async (
  { store, now, consoleUrl }: Deps,
  scope: Scope,
  given: Payee,
): Promise<void> => {
  const { tenant } = scope;
  const [to, name] = await Promise.all([administrators(store, scope), nameOf(store, scope, scope.actor.id)]);
  const alerts = (key: string, old?: Payee) =>
    notify({
      id: `payee/${tenant}/${key}`,
      tenant,
      about: 'payee',
      event: 'reminder',
      now: now(),
      to,
      text: ({ locale }) => {
        const t = accountMessages(locale);
        const lines = [
          old && t('alert.old', { account: accountText(old) }),
          t('alert.new', { account: accountText(given) }),
          t('alert.check'),
          `${consoleUrl}/receivables`,
        ];
        return {
          subject: t(old ? 'alert.changed' : 'alert.entered', { name }),
          text: lines.filter(Boolean).join('\n'),
        };
      },
    });
  await store.payees.create(scope, { id: tenant, details: given, openedAt: now() }, 'recorded', async () => {
    await store.deliveries.queue(alerts(textHash(accountText(given))));
  });
  await store.payees.update(scope, tenant, (old) => {
    const isRedirected = accountText(old.details) !== accountText(given);
    if (!isRedirected && old.details.taxNumber === given.taxNumber) return undefined;
    const details = { ...given, changedOn: isRedirected ? dayAt(now()) : old.details.changedOn };
    return {
      record: { ...old, details },
      action: 'updated',
      changes: changesOf(old.details, details),
      deliveries: isRedirected ? alerts(`${old.rev}`, old.details) : [],
    };
  });
};
