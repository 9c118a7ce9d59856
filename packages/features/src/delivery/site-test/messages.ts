import type { FoundItem } from '@perennial/domain/delivery/site-survey/schema';
import { defineMessages } from '@perennial/messages/translate';
import { survey as en } from './messages/en.ts';
import { survey as zhCN } from './messages/zh-CN.ts';

export const siteSurveyMessages = defineMessages(en, zhCN);

export const detailsOf = (
  s: ReturnType<typeof siteSurveyMessages>,
  { database, detail, obstacle, isOwn }: FoundItem & { isOwn?: boolean | undefined },
): string =>
  [database, detail, obstacle && s(`obstacle.${obstacle}`), isOwn && s('own')].filter(Boolean).join(' · ');
