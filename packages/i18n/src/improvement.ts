/** Asks after an improvement action whose day has passed. */
import type { Improvement } from '@perennial/domain/improvement/rules';
import type { Locale } from '@perennial/messages/translate';
import type { NoticeText } from './notice.ts';

export const overdueText = (
  { no, what, because, dueOn, owner, contract }: Improvement,
  locale: Locale,
): NoticeText => {
  const done = `perennial improvement update ${no} --state done --reason "..."`;
  const why = because === undefined ? [] : [because];
  return locale === 'en'
    ? {
        subject: `[${no}] overdue since ${dueOn}: ${what}`.slice(0, 200),
        text: [
          `${owner} was to do this by ${dueOn}:`,
          what,
          ...why,
          '',
          `Every report on ${contract} shows it as overdue until it is done, dropped, or has another day. See the quarterly report in the console, or: ${done}`,
          '',
        ].join('\n'),
      }
    : {
        subject: `[${no}] 已逾期（期限 ${dueOn}）：${what}`.slice(0, 200),
        text: [
          `${owner} 应于 ${dueOn} 前完成：`,
          what,
          ...why,
          '',
          `在完成、取消或改期之前，合同 ${contract} 的每份报告都会将其列为逾期。请在控制台的季度报告页更新，或执行：${done}`,
          '',
        ].join('\n'),
      };
};
