import { yearMessages } from '@perennial/messages/contract-year';
import { contractYear as en } from '@perennial/messages/en/pages/contract-year';
import { translator } from '@perennial/messages/translate';
import { contractYear as zhCN } from '@perennial/messages/zh-CN/pages/contract-year';
import { useMessages } from './hooks.ts';

const pageMessages = translator(en, zhCN);

/** The texts of the pages, and those that they share with mail and the CLI. */
export const useYearT = () => [useMessages(pageMessages), useMessages(yearMessages)] as const;
