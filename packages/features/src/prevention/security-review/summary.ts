import { summarize } from '@perennial/domain/platform/approval/summary';
import type { Summary } from '@perennial/domain/platform/signature/rules';
import { listText } from '@perennial/messages/format/name';
import { defineMessages } from '@perennial/messages/translate';
import { summary as en } from './messages/en.ts';
import { summary as zhCN } from './messages/zh-CN.ts';
import type { SecurityReview } from './records.ts';

const messages = defineMessages(en, zhCN);

/** `site` is a name. */
export const accountsSummary = ({ no, accounts }: SecurityReview, site: string): Summary => {
  const revoked = accounts.filter(({ decision }) => decision === 'revoke');
  const kept = accounts.filter(({ decision }) => decision !== 'revoke');
  const flagged = kept.filter(({ flags }) => flags.length > 0);
  return summarize(messages, (t, common, locale) => {
    const listed = (code: 'revoked' | 'kept' | 'flagged', some: typeof accounts): string | false =>
      some.length > 0 &&
      t(code, {
        count: some.length,
        list: listText(
          some.map(({ name }) => name),
          locale,
        ),
      });
    return {
      title: t('title', { no, site }),
      request: t('request', { site }),
      changes: [listed('revoked', revoked), listed('kept', kept)],
      money: [common('noMoney')],
      time: [revoked.length > 0 ? t('time') : common('atOnce')],
      risk: [listed('flagged', flagged), revoked.length > 0 && t('risk')],
      unchecked: [t('unchecked')],
      refusal: [t('refusal')],
    };
  });
};
