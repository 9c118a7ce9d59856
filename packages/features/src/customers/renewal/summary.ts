import { contractName } from '@perennial/compose/contract-title';
import { shareOf } from '@perennial/domain/billing/ledger/rules';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { notFound } from '@perennial/domain/errors';
import { policies } from '@perennial/domain/platform/approval/policies';
import { type SummaryParts, summarize } from '@perennial/domain/platform/approval/summary';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { amountText } from '@perennial/messages/format/money';
import { msg } from '@perennial/messages/message';
import type { Locale } from '@perennial/messages/translate';
import type { ApprovalDraft } from '@perennial/store/platform/approval/port';
import type { Store } from '../../store.ts';
import { feeChangeText, renewalMessages, renewalWords } from './messages.ts';
import type { Renewal } from './records.ts';

const partsOf = (renewal: Renewal, contract: Contract, locale: Locale): SummaryParts => {
  const t = renewalMessages(locale);
  const { onPaper, fee, currency, from, openedAt } = renewal;
  const { tax, timeZone } = contract;
  const words = { ...renewalWords(renewal, locale), contract: contractName(contract, locale) };
  const { targets = [], money = [] } = renewal.option?.notes[locale] ?? {};
  const gross = tax && fee + shareOf(fee, tax.milliPct);
  return {
    title: t('summary.title', words),
    request: t(onPaper ? 'summary.paperRequest' : 'summary.request', words),
    changes: targets.length > 0 ? [t('summary.newTargets'), ...targets] : [t('summary.sameTerms')],
    money: [
      t('summary.fee', words),
      feeChangeText(renewal, locale),
      gross !== undefined && t('summary.withTax', { amount: amountText(gross, currency, locale) }),
      ...money,
    ],
    time: [t('summary.term', words), from < dateAt(timeZone, openedAt) && t('summary.backdated', words)],
    risk: [],
    unchecked: [],
    refusal: [onPaper ? t('summary.paperRefusal') : t('summary.refusal', { to: contract.to })],
  };
};

/** What the owner agrees to: the fee, the term, any new SLA, and the contract version whose clauses carry over. */
export const agreedText = (renewal: Renewal): string => {
  const { no, fee, currency, from, to, contract, version, termsHash, option } = renewal;
  return canonicalText({ no, fee, currency, from, to, contract, version, termsHash, sla: option?.sla });
};

export const approvalOf = async (
  store: Store,
  scope: Scope,
  renewal: Renewal,
): Promise<Omit<ApprovalDraft, 'openedAt'>> => {
  const { tenant, customer, no } = renewal;
  const contract = await store.contracts.get(scope, renewal.contract, renewal.version);
  if (!contract) throw notFound(msg('contract.notFound', { contract: renewal.contract }));
  const statementIn = (locale: Locale): string => {
    const { request, time, money, changes } = partsOf(renewal, contract, locale);
    return [request, ...time, ...money, ...changes].filter(Boolean).join('\n');
  };
  const hash = textHash(agreedText(renewal));
  return {
    tenant,
    customer,
    subject: { type: 'renewal', id: no },
    gate: 'renewal',
    title: `${contractName(contract, 'zh-CN')} · ${no}`.slice(-200),
    statement: { 'zh-CN': statementIn('zh-CN'), 'en': statementIn('en') },
    summary: summarize(renewalMessages, (_t, _common, locale) => partsOf(renewal, contract, locale)),
    record: { type: 'renewal', id: no, version: 1, hash },
    policy: { ...policies.customer, meaning: 'accepted' },
    author: { id: systemActor.id, name: 'Perennial' },
  };
};
