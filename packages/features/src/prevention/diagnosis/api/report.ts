/** Opens the ticket of a diagnosis. Its description is the customer's too, so the evidence stays in the diagnosis. */

import { type Severity, severities } from '@perennial/domain/desk/chat/rules';
import { DomainError } from '@perennial/domain/errors';
import { type Diagnosis, suggestedClass, verdictOf } from '@perennial/domain/prevention/diagnosis/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { chatMessages } from '@perennial/messages/desk/chat';
import { localName } from '@perennial/messages/format/name';
import { formatDeadline } from '@perennial/messages/format/time';
import { label } from '@perennial/messages/labels';
import { msg } from '@perennial/messages/message';
import type { Locale } from '@perennial/messages/translate';
import type { IntakeDeps } from '../../../api-deps.ts';
import { receiveInbound } from '../../../desk/inbound/actions/receive.ts';
import { placeOf } from '../../../desk/ticket/actions/gather-context.ts';
import { senderOf } from '../../../platform/people/actions/sender-of.ts';
import { diagnosisMessages } from '../messages.ts';

type Request = { severity: Severity; text?: string | undefined; locale: Locale; at: number };

export const report = async (
  deps: IntakeDeps,
  scope: Scope,
  diagnosis: Diagnosis,
  { severity, text, locale, at }: Request,
): Promise<Diagnosis> => {
  const { store } = deps;
  const { id, symptom, note, result, run } = diagnosis;
  if (diagnosis.inbound) return diagnosis;
  // An outage does not wait for checks that may be timing out against it.
  if (!result && severity !== 'down')
    throw new DomainError('record.illegalTransition', msg('diagnosis.running'));
  const known = result ?? { findings: [] };
  const [t, names] = [chatMessages(locale), diagnosisMessages(locale)];
  const { site, module } = await placeOf(store, scope, diagnosis);
  const { name, ...identity } = await senderOf(store, scope);
  const suggested = suggestedClass(symptom, known);
  const summary = [
    t('diagnosis.heading', {
      at: formatDeadline(run?.at ?? diagnosis.at, site.timeZone, locale),
      verdict: names(`verdict.${verdictOf(known)}`),
    }),
    ...known.findings.map(({ kind, result, monitor, summary: measured }) =>
      measured
        ? `- ${measured[locale]}`
        : t('diagnosis.finding', {
            kind: monitor
              ? [monitor.name, monitor.ticket].filter(Boolean).join(' · ')
              : names(`kind.${kind}`),
            result: names(`result.${result}`),
          }),
    ),
    ...(suggested ? [t('diagnosis.suggested', { class: label(locale, 'category', suggested) })] : []),
  ];
  const what = names(`symptom.${symptom}`);
  const message = await receiveInbound(deps, scope.tenant, {
    channel: 'self-diagnosis',
    externalId: id,
    receivedAt: at,
    attachments: [],
    // The same for every user of the customer, so that one diagnosis opens one ticket.
    from: { address: `diagnosis/${id}`, name, verified: true, identity },
    subject: t('diagnosis.title', {
      module: localName(module, locale),
      symptom: note ? oneLine(note, 60) : what,
    }),
    text: [what, note, text].filter(Boolean).join('\n'),
    quoted: summary.join('\n'),
    intent: { kind: 'open', site: site.id, module: module.id, ...severities[severity] },
  });
  const { ticket } = message;
  if (ticket && diagnosis.collectorRun)
    await store.collectorRuns.attach({ tenant: scope.tenant, id: diagnosis.collectorRun }, ticket);
  return store.diagnoses.complete(scope, diagnosis, { inbound: message.id, ...(ticket && { ticket }) });
};
