import { contractName } from '@perennial/compose/contract-title';
import type { Scope } from '@perennial/domain/scope/rules';
import { yearMessages } from '@perennial/messages/customers/contract-year';
import { registeredName } from '@perennial/store/customers/register/name';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Notice } from '../rules/advance.ts';
import type { ContractYear } from '../rules.ts';

/** An escalation goes to the person that the contract names, else to the owner's manager, else to the leads. */
export const noticeDeliveries = async (
  { store, now, consoleUrl }: Pick<UseCaseDeps, 'store' | 'now'> & { consoleUrl: string },
  scope: Scope,
  { tenant, customer, id, contract, notices: policy }: ContractYear,
  notices: readonly Notice[],
): Promise<Delivery[]> => {
  if (notices.length === 0) return [];
  const customerName = await registeredName(store, scope, 'customers', customer);
  const titled = (await store.contracts.get(scope, contract)) ?? {};
  const all = notices.map(async ({ kind, at, obligation }) => {
    const owner = obligation.owner ? await store.registers.get(scope, 'people', obligation.owner) : undefined;
    const recipient = kind === 'escalation' ? (policy.escalateTo ?? owner?.manager) : owner?.id;
    return notify({
      id: `contract-year/${tenant}/${id}/${obligation.id}/${kind}/${at}`,
      tenant,
      customer,
      about: id,
      event: 'reminder',
      now: now(),
      to: await staffOrLeads(store, scope, recipient ? [recipient] : []),
      text: ({ locale }) => {
        const t = yearMessages(locale);
        const words = { what: t(`kind.${obligation.kind}`), customer: customerName, due: obligation.dueOn };
        return {
          subject: t(`mail.${kind}`, words),
          text: t('mail.text', {
            ...words,
            contract: contractName(titled, locale),
            owner: owner?.name ?? t('leads'),
            evidence: t(`needs.${obligation.kind}`),
            url: `${consoleUrl}/contract-years/${id}`,
          }),
        };
      },
    });
  });
  return (await Promise.all(all)).flat();
};
