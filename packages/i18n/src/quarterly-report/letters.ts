/** Letters about a quarterly report: to the customer once it is signed, and to the vendor's own people when it is not sent. */
import type { QuarterlyReport } from '@perennial/domain/quarterly-report/rules';
import type { Locale } from '@perennial/messages/translate';
import { inBoth } from '../in-both.ts';
import type { NoticeText } from '../notice.ts';

type Facts = { hash: string; report: Pick<QuarterlyReport, 'contract' | 'period'> };

const namesOf = ({ report: { contract, period } }: Facts) => {
  const { id, title = id, titleZh = title } = contract;
  return {
    id,
    title,
    titleZh,
    period: period.name,
    get: `perennial report quarterly --contract ${id} --period ${period.name}`,
  };
};

/** To several people of a customer, so in both languages. */
export const reportSentText = (facts: Facts, locale: Locale): NoticeText => {
  const { title, titleZh, period, get } = namesOf(facts);
  return inBoth(
    {
      'zh-CN': {
        subject: `${titleZh}：${period} 季度评估报告`,
        text: [
          `您好！《${titleZh}》${period} 季度评估报告已审阅并签署。`,
          '报告列出故障分布、响应与解决时间、时效达成率、服务抵扣和服务使用情况；每个数字都可追溯到工单。',
          `在控制台的合同页面查看，或用命令下载：${get}`,
          `报告哈希（SHA-256）：${facts.hash}`,
        ].join('\n'),
      },
      'en': {
        subject: `${title}: the service report of ${period}`,
        text: [
          `The report of ${period} on ${title} has been read and signed.`,
          'It tells faults, response and resolution times, promises kept, credits and the use of services; every number leads to its tickets.',
          `Read it on the contract's page of the console, or download it: ${get}`,
          `Its SHA-256: ${facts.hash}`,
        ].join('\n'),
      },
    },
    locale,
  );
};

export type NotSent =
  | { kind: 'returned'; by?: string | undefined; reason?: string | undefined }
  | { kind: 'nobody-to-write-to' };

export const reportReturnedText = (facts: Facts, why: NotSent, locale: Locale): NoticeText => {
  const { id, title, titleZh, period, get } = namesOf(facts);
  if (why.kind === 'nobody-to-write-to')
    return locale === 'en'
      ? {
          subject: `Signed, but not sent: the report of ${period} on ${title}`,
          text: `The customer has no contact with an email address. Enter one in the register of customers, and hand over the report yourself this time: ${get}\n`,
        }
      : {
          subject: `已签署但未发送：${titleZh} ${period} 季度评估报告`,
          text: `该客户没有登记邮箱联系人。请在客户登记表中补充，并自行送交本期报告：${get}\n`,
        };
  const { by, reason } = why;
  return locale === 'en'
    ? {
        subject: `Not sent: the report of ${period} on ${title}`,
        text: `${by ? `${by} has not signed it` : 'It was not signed in time'}${reason ? `: ${reason}` : '.'}\nOnce that is settled, ask for signatures again: ${get} --seal\n`,
      }
    : {
        subject: `未发送：${titleZh} ${period} 季度评估报告`,
        text: `${by ? `${by} 未签署` : '未在期限内签署'}${reason ? `：${reason}` : '。'}\n处理后重新提请签署：${get} --seal\n（合同 ${id}）\n`,
      };
};
