import { invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { defineMessages } from '@perennial/messages/translate';
import { isAddressed, notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { ownersOf } from '@perennial/store/platform/notification/recipients';
import { byEmail } from '../../../contracts/report/link/url.ts';
import type { UseCaseDeps } from '../../../deps.ts';
import { securityTexts } from '../../protection/messages.ts';
import { mail as en } from '../messages/en.ts';
import { mail as zhCN } from '../messages/zh-CN.ts';
import type { Vulnerability } from '../rules/exposure.ts';
import { fixesOf, type notices } from '../rules/notice.ts';
import type { SiteVerdict } from './assess.ts';

const texts = defineMessages(en, zhCN);

type SiteNotice = SiteVerdict &
  Record<'site' | 'siteName' | 'customer', string> & { notice: (typeof notices)[number] | undefined };

/**
 * Mails each customer's owners what they have not heard yet about their own sites. Returns the names of the customers.
 * @throws DomainError `request.invalid` if it has never concerned anybody.
 */
export const sendAdvisory = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  {
    id,
    modifiedAt,
    severity,
    summary,
    withdrawn,
    warned: before,
    sites,
  }: Vulnerability & { sites: SiteNotice[] },
  note: string | undefined,
): Promise<Record<'sent' | 'unreachable', string[]>> => {
  const { tenant } = scope;
  const due = sites.filter(({ notice }) => notice);
  if (due.length === 0 && !before && !withdrawn)
    throw invalidField('', 'unaffected', msg('advisory.affectsNobody', { id }));
  const vendor = (await store.identity.vendors.get(tenant))?.name ?? '';
  const round = before ? `/${(await store.advisories.get(scope, id))?.rev}` : '';
  const outcome: Record<'sent' | 'unreachable', string[]> = { sent: [], unreachable: [] };
  const deliveries: Delivery[] = [];
  const reached: SiteNotice[] = [];
  for (const [customer, own] of Map.groupBy(due, (site) => site.customer)) {
    const { warning = [], retraction = [] } = Object.groupBy(own, ({ notice = 'warning' }) => notice);
    const mails = notify({
      id: `advisory/${tenant}/${id}/${modifiedAt}/${customer}${round}`,
      tenant,
      customer,
      about: id,
      event: 'advisory',
      needsAnswer: true,
      now: now(),
      to: (await ownersOf(store, scope, customer)).map(byEmail),
      text: ({ locale }) => {
        const t = texts(locale);
        const affected = warning.flatMap(({ siteName: site, matches }) =>
          matches
            .filter(({ verdict }) => verdict === 'affected')
            .map(({ component = '', version = '', fixedIn = '' }) =>
              t(fixedIn ? 'fixable' : 'unfixed', { site, component, version, fixedIn }),
            ),
        );
        const cleared = retraction.map(({ siteName }) => `- ${siteName}`);
        const list = (heading: string, lines: string[]) => lines.length > 0 && [heading, ...lines].join('\n');
        return {
          subject:
            warning.length > 0
              ? t('subject', { id, severity: securityTexts(locale)(`severity.${severity}`) })
              : t(withdrawn ? 'subjectWithdrawn' : 'subjectCorrected', { id }),
          text: [summary, list(t('sites'), affected), list(t('cleared'), cleared), note, vendor]
            .filter(Boolean)
            .join('\n\n'),
        };
      },
    });
    deliveries.push(...mails);
    const isReached = mails.some(isAddressed);
    if (isReached) reached.push(...own);
    const { name = customer } = (await store.registers.get(scope, 'customers', customer)) ?? {};
    outcome[isReached ? 'sent' : 'unreachable'].push(name);
  }
  const warned = [
    ...(before ?? []).filter(({ site }) => !reached.some((one) => one.site === site)),
    ...reached.flatMap(({ site, notice, matches }) =>
      notice === 'warning' ? { site, fixes: fixesOf(matches) } : [],
    ),
  ];
  if (deliveries.length > 0)
    await store.advisories.update(scope, id, (old) =>
      // Otherwise a concurrent request has sent the same mails.
      JSON.stringify(old.warned) === JSON.stringify(before)
        ? { record: { ...old, warned }, action: 'sent', deliveries }
        : undefined,
    );
  return outcome;
};
