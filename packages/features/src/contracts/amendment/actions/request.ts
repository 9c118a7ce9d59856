import { contractName } from '@perennial/compose/contract-title';
import { policies } from '@perennial/domain/platform/approval/policies';
import { type SummaryParts, summarize } from '@perennial/domain/platform/approval/summary';
import type { Scope } from '@perennial/domain/scope/rules';
import { requestSignature } from '@perennial/feature-kit/gate/request';
import { timeText } from '@perennial/messages/format/time';
import type { Locale } from '@perennial/messages/translate';
import { hashOf } from '@perennial/store/core/hash';
import type { UseCaseDeps } from '../../../deps.ts';
import { nameOf } from '../../../platform/people/actions/name-of.ts';
import { amendmentParts } from '../../concession/actions/amendment-texts.ts';
import { amendmentMessages } from '../messages.ts';
import type { Applied } from '../queries/amendment.ts';

const partsOf = (amendment: Applied, locale: Locale): SummaryParts => {
  const { contract, effectiveFrom } = amendment;
  const t = amendmentMessages(locale);
  return {
    ...amendmentParts(amendment, locale),
    title: t('title', { contract: contractName(contract, locale) }),
    request: t('request'),
    time: [t('applies', { time: timeText(effectiveFrom, contract.timeZone, locale) })],
    refusal: [t('refusal')],
  };
};

/** The summary may leave changes out; this text has them all. */
const statementOf = (amendment: Applied, locale: Locale): string => {
  const { request, time, money, changes } = partsOf(amendment, locale);
  return [request, ...time, ...money, ...changes].filter(Boolean).join('\n');
};

/** Asks the owner to acknowledge an amendment that is worse for them. With `idempotency`, only the first time. */
export const requestAcknowledgement = async (
  deps: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  amendment: Applied,
  idempotency?: 'hash',
): Promise<void> => {
  const { contract, actor } = amendment;
  const { id, customer, version } = contract;
  const draft = {
    tenant: scope.tenant,
    customer,
    subject: { type: 'amendment', id },
    gate: `version-${version}`,
    title: `${id} · v${version}`,
    statement: { 'zh-CN': statementOf(amendment, 'zh-CN'), 'en': statementOf(amendment, 'en') },
    summary: summarize(amendmentMessages, (_t, _common, locale) => partsOf(amendment, locale)),
    record: { type: 'contract', id, version, hash: hashOf(contract) },
    policy: policies.customer,
    author: { id: actor, name: await nameOf(deps.store, scope, actor) },
    openedAt: deps.now(),
  } as const;
  await requestSignature(deps, scope, draft, { idempotency });
};
