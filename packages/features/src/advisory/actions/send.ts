import { invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { defineMessages } from '@perennial/messages/translate';
import { isAddressed, notify } from '@perennial/store/delivery/notify';
import { ownersOf } from '@perennial/store/delivery/recipients';
import type { UseCaseDeps } from '../../deps.ts';
import { securityTexts } from '../../protection/messages.ts';
import { byEmail } from '../../report/link/url.ts';
import { mail as en } from '../messages/en.ts';
import { mail as zhCN } from '../messages/zh-CN.ts';
import type { Vulnerability } from '../rules/exposure.ts';
import type { Assessment } from './assess.ts';

const texts = defineMessages(en, zhCN);

/**
 * Mails each affected customer's owners about their own sites, once for each version of the advisory. Returns the names of
 * the customers. @throws DomainError `request.invalid` if it affects no site.
 */
export const sendAdvisory = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  { sites, verdictAt }: Assessment,
  vulnerability: Vulnerability,
  note: string | undefined,
): Promise<Record<'sent' | 'unreachable', string[]>> => {
  const { tenant } = scope;
  const { id, modifiedAt, severity, summary } = vulnerability;
  const affected = sites.filter((site) => verdictAt(site, vulnerability).verdict === 'affected');
  if (affected.length === 0) throw invalidField('', 'unaffected', msg('advisory.affectsNobody', { id }));
  const vendor = (await store.identity.vendors.get(tenant))?.name ?? '';
  const outcome: Record<'sent' | 'unreachable', string[]> = { sent: [], unreachable: [] };
  for (const [customer, own] of Map.groupBy(affected, (site) => site.customer)) {
    const deliveries = notify({
      id: `advisory/${tenant}/${id}/${modifiedAt}/${customer}`,
      tenant,
      customer,
      about: id,
      event: 'advisory',
      needsAnswer: true,
      now: now(),
      to: (await ownersOf(store, scope, customer)).map(byEmail),
      text: ({ locale }) => {
        const t = texts(locale);
        const lines = own.flatMap((site) =>
          verdictAt(site, vulnerability)
            .matches.filter(({ verdict }) => verdict === 'affected')
            .map(({ component = '', version = '', fixedIn }) =>
              t(fixedIn ? 'fixable' : 'unfixed', {
                site: site.name,
                component,
                version,
                fixedIn: fixedIn ?? '',
              }),
            ),
        );
        return {
          subject: t('subject', { id, severity: securityTexts(locale)(`severity.${severity}`) }),
          text: [summary, [t('sites'), ...lines].join('\n'), note, vendor].filter(Boolean).join('\n\n'),
        };
      },
    });
    await store.deliveries.queue(deliveries);
    const { name = customer } = (await store.registers.get(scope, 'customers', customer)) ?? {};
    outcome[deliveries.some(isAddressed) ? 'sent' : 'unreachable'].push(name);
  }
  return outcome;
};
