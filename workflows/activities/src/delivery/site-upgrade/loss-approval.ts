import { lossSummary } from '@perennial/compose/summary/upgrade';
import type { SiteRecordActivities } from '@perennial/definitions/delivery/site-upgrade/activities';
import { lossRecordType } from '@perennial/domain/delivery/upgrade/loss/rules';
import { lossLines } from '@perennial/domain/delivery/upgrade/loss/text';
import { pendingApproval } from '@perennial/domain/platform/approval/pending';
import { lossPolicy } from '@perennial/domain/platform/approval/policies';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { systemActor } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { statementOf } from '@perennial/messages/billing/statement';
import { formatInstant } from '@perennial/messages/format/time';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { findingIn } from '@perennial/messages/stored/finding';
import { storedIn } from '@perennial/messages/stored/read';
import type { Locale } from '@perennial/messages/translate';
import { approvalWorkflowId } from '@perennial/temporal/ids';
import type { SiteDeps } from './deps.ts';

/** The statement lists the loss itself, because the owner may not read an upgrade that involves other customers. */
export const draftLossApproval =
  ({ store }: Pick<SiteDeps, 'store'>): SiteRecordActivities['draftLossApproval'] =>
  async ({ tenant, customer, upgrade, site, planHash, from, to, approval, reason, loss }) => {
    const scope = { tenant, actor: systemActor, requestId: upgrade };
    const { name = site, timeZone = defaultTimeZone } =
      (await store.registers.get(scope, 'sites', site)) ?? {};
    const { no, gate, attempt, at } = approval;
    const hash = textHash(canonicalText({ upgrade, site, planHash, loss }));
    const reasonIn = (locale: Locale): string => oneLine(storedIn(locale, reason));
    return pendingApproval({
      tenant,
      customer,
      no,
      subject: { type: 'upgrade', id: upgrade },
      gate,
      attempt,
      title: oneLine(`${name} ${to} → ${from}`, 200),
      statement: statementOf((t, locale) =>
        t('upgrade.loss', {
          site: name,
          from,
          to,
          scope: loss.addedOnly ? 'added' : 'all',
          since: formatInstant(loss.since, timeZone),
          at: formatInstant(loss.countedAt, timeZone),
          reason: reasonIn(locale),
          lines: lossLines(loss)
            .map((line) => `- ${oneLine(findingIn(locale, line))}`)
            .join('\n'),
        }),
      ),
      summary: lossSummary({ no: upgrade, site: name, from, to, timeZone, loss, reasonIn }),
      record: { type: lossRecordType, id: `${upgrade}/${site}`, version: attempt, hash },
      policy: lossPolicy,
      author: { id: systemActor.id, name: 'Perennial' },
      openedAt: at,
      seq: 0,
      workflow: { id: approvalWorkflowId(tenant, no) },
    });
  };
