/** Letters about changes: the notice itself, word of a customer's silence, and the question what came of a change. */
import type { ChangeNotice } from '@perennial/domain/change-notice/rules';
import type { Locale } from '@perennial/messages/translate';
import { formatInstant } from './format.ts';
import { type BothWords, inBoth } from './in-both.ts';
import type { NoticeText } from './notice.ts';

type Facts = { notice: ChangeNotice; timeZone: string };

const noticeWords = ({ notice, timeZone }: Facts): BothWords => {
  const { no, title, sites, impact, earliestStart, acknowledgeBy } = notice;
  const [start, answer] = [earliestStart, acknowledgeBy].map((at) => formatInstant(at, timeZone));
  return {
    'zh-CN': {
      subject: `[${no}] 变更预告：${title.zh}`,
      text: [
        `您好！我们计划对以下站点实施变更：${title.zh}`,
        `站点：${sites.join('、')}`,
        `影响：${impact}`,
        `最早开始时间：${start}；实际时间在各站点约定的维护窗口内。`,
        `请于 ${answer} 前确认收到（perennial notice acknowledge ${no}，或告知您的客户经理）。`,
      ].join('\n'),
    },
    'en': {
      subject: `[${no}] Notice of change: ${title.en}`,
      text: [
        `We are going to make a change at the sites named below: ${title.en}`,
        `Sites: ${sites.join(', ')}`,
        `Impact: ${impact}`,
        `Not before: ${start}, and only within the windows agreed for each site.`,
        `Please acknowledge by ${answer} (perennial notice acknowledge ${no}, or tell your account manager).`,
      ].join('\n'),
    },
  };
};

export const changeNoticeText = (facts: Facts, locale: Locale): NoticeText =>
  inBoth(noticeWords(facts), locale);

const calledOffWords = ({ notice, timeZone }: Facts): BothWords => {
  const { no, title, sites, earliestStart } = notice;
  const start = formatInstant(earliestStart, timeZone);
  return {
    'zh-CN': {
      subject: `[${no}] 变更取消：${title.zh}`,
      text: `您好！此前预告的变更（最早 ${start} 开始）不再实施：${title.zh}\n站点：${sites.join('、')}\n如另行安排，我们会重新预告。`,
    },
    'en': {
      subject: `[${no}] Change called off: ${title.en}`,
      text: `The change we told you of, not before ${start}, will not be made: ${title.en}\nSites: ${sites.join(', ')}\nShould there be another date, you will have a notice of its own.`,
    },
  };
};

export const calledOffText = (facts: Facts, locale: Locale): NoticeText =>
  inBoth(calledOffWords(facts), locale);

const silenceWords = ({ notice, timeZone }: Facts): BothWords => {
  const { no, title, customer, told, earliestStart } = notice;
  const start = formatInstant(earliestStart, timeZone);
  const nobody = told?.letters === 0;
  return {
    'zh-CN': {
      subject: `[${no}] 客户 ${customer} 尚未确认变更预告`,
      text: [
        nobody
          ? `客户 ${customer} 没有登记邮箱联系人，变更预告 ${no} 未能送达：${title.zh}`
          : `客户 ${customer} 尚未确认变更预告 ${no}：${title.zh}`,
        `变更最早于 ${start} 开始。请联系客户，并登记答复：perennial notice acknowledge ${no} --note "..."`,
      ].join('\n'),
    },
    'en': {
      subject: `[${no}] ${customer} has not acknowledged the notice of change`,
      text: [
        nobody
          ? `${customer} has no contact with an address, so nobody was told of ${title.en} (${no})`
          : `${customer} has not acknowledged ${no}: ${title.en}`,
        `It begins ${start} at the earliest. Speak to the customer, and enter the answer: perennial notice acknowledge ${no} --note "..."`,
      ].join('\n'),
    },
  };
};

export const silenceText = (facts: Facts, locale: Locale): NoticeText => inBoth(silenceWords(facts), locale);

const assessWords: Record<Locale, (no: string, title: string) => NoticeText> = {
  'zh-CN': (no, title) => ({
    subject: `[${no}] 请评估变更效果`,
    text: `变更 ${no}（${title}）已实施一段时间。它是否达到了目的？请登记：\nperennial change assess ${no} --result effective --note "..."\n`,
  }),
  'en': (no, title) => ({
    subject: `[${no}] Did the change do what it was for?`,
    text: `${no} (${title}) was made some time ago. Look whether it did what it was for, and enter it:\nperennial change assess ${no} --result effective --note "..."\n`,
  }),
};

export const assessText = ({ no, title }: { no: string; title: string }, locale: Locale): NoticeText =>
  assessWords[locale](no, title);
