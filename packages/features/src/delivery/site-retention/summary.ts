/** The request that the customer's owner signs before safety copies are removed. */

import type { Site } from '@perennial/domain/customers/register/schema';
import { policies } from '@perennial/domain/platform/approval/policies';
import { summarize } from '@perennial/domain/platform/approval/summary';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { systemActor } from '@perennial/domain/scope/rules';
import { timeText } from '@perennial/messages/format/time';
import { defineMessages, type Locale } from '@perennial/messages/translate';
import type { ApprovalDraft } from '@perennial/store/platform/approval/port';
import { summary as en } from './messages/en.ts';
import { summary as zhCN } from './messages/zh-CN.ts';
import type { Leftover } from './rules.ts';

const messages = defineMessages(en, zhCN);

/** `version` counts the site's requests, from 1. */
export const consentHash = ({ id, customer }: Site, copies: readonly Leftover[], version: number): string =>
  textHash(canonicalText({ id, customer, version, locations: copies.map(({ location }) => location) }));

type Request = {
  tenant: string;
  copies: readonly Leftover[];
  days: number;
  version: number;
  openedAt: number;
};

export const consentDraft = (
  site: Site,
  { tenant, copies, days, version, openedAt }: Request,
): ApprovalDraft => {
  const { id, name, customer, timeZone } = site;
  const statement = (locale: Locale): string =>
    [messages(locale)('statement', { site: name }), ...copies.map(({ location }) => location)].join('\n');
  return {
    tenant,
    customer,
    openedAt,
    subject: { type: 'retention', id },
    gate: 'remove-copies',
    title: name,
    statement: { 'zh-CN': statement('zh-CN'), 'en': statement('en') },
    record: { type: 'site-retention', id, version, hash: consentHash(site, copies, version) },
    policy: policies.customer,
    author: { id: systemActor.id, name: 'Perennial' },
    summary: summarize(messages, (t, common, locale) => ({
      title: t('title', { site: name }),
      request: t('request', { count: copies.length, days }),
      changes: copies.map(({ upgrade, madeAt }) =>
        t('copy', { upgrade, time: timeText(madeAt, timeZone, locale) }),
      ),
      money: [common('noMoney')],
      time: [t('time')],
      risk: [t('risk')],
      unchecked: [t('unchecked')],
      refusal: [t('refusal')],
    })),
  };
};
