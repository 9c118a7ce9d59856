import type { Scope } from '@perennial/domain/scope/rules';
import { notify, type Recipient } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { ownersOf } from '@perennial/store/platform/notification/recipients';
import type { UseCaseDeps } from '../../../deps.ts';
import { healthCheckMessages, itemName, resultText } from '../messages.ts';
import { countOutcomes, type HealthCheck } from '../rules.ts';

/** The signed report's findings and its link, for the customer's owners and contacts. */
export const reportDeliveries = async (
  { store, now, consoleUrl }: Pick<UseCaseDeps, 'store' | 'now'> & { consoleUrl: string },
  scope: Scope,
  { tenant, customer, no, results, signature, hash = '' }: HealthCheck,
): Promise<Delivery[]> => {
  const owners = await ownersOf(store, scope, customer);
  const { contacts = [], locale = 'zh-CN' } = (await store.registers.get(scope, 'customers', customer)) ?? {};
  const others = contacts.flatMap(({ email }, i): Recipient | [] =>
    email === undefined || owners.some((one) => one.contacts.email === email)
      ? []
      : { id: `contact-${i}`, locale, contacts: { email } },
  );
  return notify<Recipient>({
    id: `health-check/${tenant}/${no}`,
    tenant,
    customer,
    event: 'health-check',
    about: no,
    now: now(),
    to: [...owners, ...others],
    text: ({ locale }) => {
      const t = healthCheckMessages(locale);
      const findings = results.flatMap(({ name, items }) =>
        items
          .filter(({ outcome }) => outcome === 'failed')
          .map((item) => `- ${name} · ${itemName(item, locale)}: ${resultText(item, locale)}`),
      );
      const words = { no, name: signature?.name ?? '', ...countOutcomes(results) };
      const link = t('mail.link', { url: `${consoleUrl}/health-checks/${no}`, hash });
      return {
        subject: t('mail.subject', words),
        text: [t('mail.text', words), findings.slice(0, 30).join('\n'), link].filter(Boolean).join('\n\n'),
      };
    },
  });
};
