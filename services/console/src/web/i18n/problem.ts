import { problem as en } from '@perennial/messages/en/pages/problem';
import { problemMessages } from '@perennial/messages/problem';
import { translator } from '@perennial/messages/translate';
import { problem as zhCN } from '@perennial/messages/zh-CN/pages/problem';
import { useMessages } from './hooks.ts';

const pageMessages = translator(en, zhCN);

/** The texts of the pages, and those that they share with mail and the CLI. */
export const useProblemT = () => [useMessages(pageMessages), useMessages(problemMessages)] as const;
