import { defineMessages } from '@perennial/messages/translate';
import { texts as en } from './messages/en.ts';
import { texts as zhCN } from './messages/zh-CN.ts';
import type { LeftoverState } from './rules.ts';

export const siteRetentionMessages = defineMessages(en, zhCN);

type Shown = { state: LeftoverState; until?: string; removedAt?: string; approval?: string };

export const stateText = (
  r: ReturnType<typeof siteRetentionMessages>,
  { state, until, removedAt, approval }: Shown,
  formatTime: (at: string) => string,
): string => {
  const at = removedAt ?? until;
  return [r(`state.${state}`, { time: at ? formatTime(at) : '' }), approval].filter(Boolean).join(' · ');
};
