/** The customer's decision on a recommendation, and the improvement action that an accepted one becomes. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { DomainError, invalidField } from '@perennial/domain/errors';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import { notify } from '@perennial/store/platform/notification/notify';
import type { UseCaseDeps } from '../../../deps.ts';
import { assessmentMessages } from '../messages.ts';
import type { DecisionRequest } from '../model.ts';
import { type Assessment, decisionOn } from '../rules.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

/** Safe to repeat: the job calls it too, in case the request that accepted them died first. */
export const openActions = async (
  { store }: Deps,
  scope: Scope,
  assessment: Assessment,
): Promise<Assessment> => {
  const { no, contract, customer, assessor, timeZone, findings, decisions } = assessment;
  let latest = assessment;
  for (const { finding: n, verdict, action, at, by } of decisions) {
    const finding = findings[n - 1];
    if (!finding || verdict !== 'accepted' || action !== undefined) continue;
    const what = `${finding.recommendation} (${no}/${n})`;
    // A concurrent call may have opened it, and it may even be done by now.
    const { items } = await store.improvements.list(scope, { contract });
    const created =
      items.find((one) => one.what === what) ??
      (await store.improvements.create(scope, {
        contract,
        customer,
        owner: assessor,
        state: 'open',
        openedAt: at,
        openedBy: by,
        what,
        because: `${finding.title}: ${finding.observation}`.slice(0, 500).toWellFormed(),
        dueOn: dateAt(timeZone, at + finding.withinDays * dayMs),
      }));
    const linked = await store.assessments.update(scope, no, (old) => {
      const decision = decisionOn(old.decisions, n);
      if (decision?.action !== undefined) return undefined;
      const record = {
        ...old,
        decisions: old.decisions.map((one) => (one === decision ? { ...one, action: created.no } : one)),
      };
      return {
        record,
        action: 'action-opened',
        changes: [{ path: `/findings/${n}/action`, old: null, new: created.no }],
      };
    });
    latest = linked ?? latest;
  }
  return latest;
};

export const decide = async (
  deps: Deps,
  scope: Scope,
  found: Assessment,
  request: DecisionRequest,
  notifies = true,
): Promise<Assessment> => {
  const { store, now } = deps;
  const { tenant, no, customer, assessor, findings } = found;
  const { finding, verdict, reason } = request;
  if (found.state !== 'delivered')
    throw new DomainError('record.illegalTransition', msg('assessment.notDelivered', { no }));
  if (finding > findings.length)
    throw invalidField('/finding', 'unknown', msg('assessment.noFinding', { no, finding }));
  const person =
    notifies &&
    (await store.registers.get({ tenant, actor: systemActor, requestId: no }, 'people', assessor));
  const deliveries = notify({
    id: `assessment/${tenant}/${no}/${finding}/${verdict}`,
    tenant,
    customer,
    event: 'assessment',
    needsAnswer: false,
    about: no,
    now: now(),
    to: person ? [person] : [],
    text: ({ locale }) => {
      const t = assessmentMessages(locale);
      const subject = t('mail.decided', { no, finding, verdict: t(`verdict.${verdict}`) });
      return { subject, text: [findings[finding - 1]?.recommendation, reason].filter(Boolean).join('\n\n') };
    },
  });
  const decided = await store.assessments.update(scope, no, (old) => {
    const before = decisionOn(old.decisions, finding)?.verdict;
    if (before === verdict) return undefined;
    if (before === 'accepted')
      throw new DomainError('record.illegalTransition', msg('assessment.accepted', { finding }));
    return {
      record: { ...old, decisions: [...old.decisions, { ...request, by: scope.actor.id, at: now() }] },
      action: verdict,
      deliveries,
      ...(reason !== undefined && { reason }),
      changes: [{ path: `/findings/${finding}/verdict`, old: before ?? null, new: verdict }],
    };
  });
  return openActions(deps, scope, decided ?? found);
};
