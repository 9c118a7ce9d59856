/** A customization's job: asks for the customer's signature, and acts on it. */

import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { pricedCustomization } from '@perennial/domain/platform/access/fee';
import { policies } from '@perennial/domain/platform/approval/policies';
import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Summary } from '@perennial/domain/platform/signature/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { type Decision, followGate } from '@perennial/feature-kit/gate/follow';
import type { Locale } from '@perennial/messages/translate';
import type { Draw } from '@perennial/store/contracts/entitlement/draws';
import type { Session } from '@perennial/store/core/transaction';
import { registeredName } from '@perennial/store/customers/register/name';
import type { ApprovalDraft } from '@perennial/store/platform/approval/port';
import { chargeFor, contractToCharge } from '../../../billing/statement/actions/price.ts';
import { costOfWork } from '../../../contracts/entitlement/queries/cost-of-work.ts';
import type { UseCaseDeps } from '../../../deps.ts';
import { customizationMessages } from '../messages.ts';
import { type Customization, customizationSubject } from '../rules.ts';
import { acceptanceSummary, estimateSummary, priceLines } from '../summary.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

/** It counts in the period of its estimate. A service request that ordered it draws in its place. */
export const drawOf = ({
  tenant,
  customer,
  site,
  no,
  ticket,
  estimate,
  delivery,
  openedAt,
}: Customization): Draw => ({
  tenant,
  customer,
  site,
  no: estimate?.draw ?? no,
  openedAt: estimate?.at ?? openedAt,
  ...(estimate?.price === undefined && { metered: true }),
  hours: (delivery ?? estimate)?.hours,
  ...(ticket !== undefined && { serviceRequest: { no: ticket, customer } }),
  work: { service: 'customization', kind: 'customization' },
});

/** Upgrade pre-checks read this list. */
export const enterAtSite = async (
  { store }: Pick<Deps, 'store'>,
  scope: Scope,
  { no, site, title, estimate, delivery }: Customization,
): Promise<void> => {
  const basedOn = await store.registers.getMany(scope, 'sites', [site]);
  const row = basedOn.get(site);
  if (!row || !estimate?.product) return;
  const id = no.toLowerCase();
  const entry = {
    id,
    name: title,
    product: estimate.product,
    ...(delivery?.worksWith && { worksWith: delivery.worksWith }),
  };
  const customizations = [...(row.customizations ?? []).filter((one) => one.id !== id), entry];
  await store.registers.import(scope, 'sites', [{ ...row, customizations }], {
    reason: `${no}: ${title}`,
    basedOn,
  });
};

/** Draws the hours or charges the price, in the transaction that stores the acceptance. */
export const settleAccepted = async (
  deps: Pick<Deps, 'store' | 'now'>,
  session: Session,
  scope: Scope,
  record: Customization,
): Promise<void> => {
  const { store, now } = deps;
  const { price, currency, contract: id = '', taxMilliPct } = record.estimate ?? {};
  if (price === undefined) return store.draws.settle(session, drawOf(record), true);
  // After a renewal it goes on the new contract's statement, unless that would change the agreed sum.
  const current = await contractToCharge(deps, scope, { ...record, contract: id });
  const isAlike = currencyOf(current) === currency && current.tax?.milliPct === taxMilliPct;
  const contract = isAlike ? current : ((await store.contracts.get(scope, id)) ?? current);
  await (await store.accountItems.within(session)).insertAll(
    scope,
    [chargeFor(record, contract, { price, currency }, now())],
    'recorded',
  );
  if (record.ticket) await store.draws.excludePriced(session, scope, record.ticket);
};

const applyDecision = async (
  deps: Deps,
  scope: Scope,
  record: Customization,
  { approval, isApproved, signature }: Decision,
): Promise<void> => {
  const { draws, customizations } = deps.store;
  const remark = isApproved ? undefined : signature?.reason;
  if (isApproved && record.state === 'delivered') await enterAtSite(deps, scope, record);
  await customizations.update(
    scope,
    record.no,
    (old) => {
      if (old.rev !== record.rev) return undefined;
      const to = (action: string, changed: Partial<Customization>) => ({
        record: { ...old, remark, ...changed },
        action,
        reason: remark,
      });
      if (old.state === 'estimated')
        return isApproved
          ? to('approved', { state: 'approved' })
          : to('estimate-rejected', { state: 'requested', estimate: undefined });
      return isApproved
        ? to('accepted', { state: 'accepted', acceptedAt: approval.approvedAt ?? deps.now() })
        : to('delivery-rejected', { state: 'approved', delivery: undefined });
    },
    async (session, { state }) => {
      if (state === 'accepted') await settleAccepted(deps, session, scope, record);
      if (state === 'requested') await draws.settle(session, drawOf(record), false);
    },
  );
};

const followPart = async (
  deps: Deps,
  scope: Scope,
  record: Customization,
  part: 'estimate' | 'delivery',
): Promise<void> => {
  const { tenant, customer, no, site, title, description, estimate, delivery, rev } = record;
  const submitted = record[part];
  if (!submitted || !estimate) return;
  const words = { no, title, site, hours: submitted.hours ?? 0, note: submitted.note, dueOn: estimate.dueOn };
  const textIn = (locale: Locale): string =>
    [
      customizationMessages(locale)(
        estimate.price === undefined ? `statement.${part}` : `pricedStatement.${part}`,
        words,
      ),
      ...priceLines(estimate, locale),
    ].join('\n');
  const summary = async (): Promise<Summary> => {
    const cost = await costOfWork(deps.store, scope, drawOf(record));
    const facts = {
      no,
      title,
      description,
      estimate,
      cost,
      site: await registeredName(deps.store, scope, 'sites', site),
    };
    return part === 'estimate' ? estimateSummary(facts) : acceptanceSummary(facts, submitted);
  };
  const draft = async (): Promise<ApprovalDraft> => ({
    tenant,
    customer,
    subject: { type: customizationSubject, id: no },
    title: `${no} · ${title}`,
    gate: part === 'estimate' ? 'estimate' : 'acceptance',
    statement: { 'zh-CN': textIn('zh-CN'), 'en': textIn('en') },
    summary: await summary(),
    record: {
      type: estimate.price === undefined ? 'customization' : pricedCustomization,
      id: no,
      version: rev,
      hash: textHash(canonicalText({ no, site, title, description, estimate, delivery })),
    },
    policy: part === 'estimate' ? policies.customer : { ...policies.customer, meaning: 'accepted' },
    author: submitted.by,
    openedAt: deps.now(),
  });
  await followGate(deps, scope, {
    approvalNo: submitted.approval,
    draft,
    onRequested: async ({ no: approval }) => {
      await deps.store.customizations.update(scope, no, (old) =>
        old.rev === rev
          ? { record: { ...old, [part]: { ...submitted, approval } }, action: 'signature-requested' }
          : undefined,
      );
    },
    onDecided: (decision) => applyDecision(deps, scope, record, decision),
  });
};

export const followCustomization = async (deps: Deps, job: Job): Promise<JobProgress> => {
  const { store, now } = deps;
  const scope: Scope = { tenant: job.tenant, actor: systemActor, requestId: job.id };
  await store.jobs.setDue('customization', job, now() + 6 * 3_600_000);
  const record = await store.customizations.get(scope, job.id);
  if (record?.state !== 'estimated' && record?.state !== 'delivered') return jobDone;
  await followPart(deps, scope, record, record.state === 'estimated' ? 'estimate' : 'delivery');
  return jobDone;
};
