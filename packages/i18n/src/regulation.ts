/** Word of what a change of regulations still waits for. */
import type { Regulation, RegulationTrace } from '@perennial/domain/regulation/rules';
import type { Locale } from '@perennial/messages/translate';
import type { NoticeText } from './notice.ts';

type Facts = { regulation: Regulation; trace: RegulationTrace };

type Words = {
  subject: (id: string, title: string, days: number) => string;
  head: (source: string, day: string, open: number) => string;
  site: string;
  document: string;
  reader: string;
  how: (id: string) => string;
};

const words: Record<Locale, Words> = {
  'zh-CN': {
    subject: (id, title, days) =>
      days > 0 ? `[${id}] ${title}：距生效还有 ${days} 天` : `[${id}] ${title}：已生效，仍有未完成事项`,
    head: (source, day, open) => `${source}，${day} 起生效。未完成 ${open} 项：`,
    site: '站点尚未采用',
    document: '文件待更新',
    reader: '待阅读',
    how: (id) => `详情：perennial regulation trace ${id}`,
  },
  'en': {
    subject: (id, title, days) =>
      days > 0
        ? `[${id}] ${title}: ${days} days left`
        : `[${id}] ${title} is in force, and not everything is done`,
    head: (source, day, open) => `${source}, in force from ${day}. Still open (${open}):`,
    site: 'site has not adopted it',
    document: 'document to be updated',
    reader: 'has to read it',
    how: (id) => `See perennial regulation trace ${id}`,
  },
};

export const regulationText = ({ regulation, trace }: Facts, locale: Locale): NoticeText => {
  const { id, title, source, effectiveOn } = regulation;
  const { subject, head, site, document, reader, how } = words[locale];
  const days = Math.ceil(trace.clock.remainingMs / 86_400_000);
  return {
    subject: subject(id, locale === 'en' ? title.en : title.zh, days),
    text: [
      head(source, effectiveOn, trace.open),
      ...trace.sites.flatMap((one) => (one.adopted ? [] : [`- ${one.site}: ${site}`])),
      ...trace.documents.flatMap((one) => (one.done ? [] : [`- ${one.title} (${one.owner}): ${document}`])),
      ...trace.reading.flatMap((one) => (one.read ? [] : [`- ${one.person}: ${reader}`])),
      '',
      how(id),
      '',
    ].join('\n'),
  };
};
