import { annualMessages } from '@perennial/messages/annual-review';
import { annualReview as en } from '@perennial/messages/en/pages/annual-review';
import { quarterlyMessages } from '@perennial/messages/quarterly-report';
import { translator } from '@perennial/messages/translate';
import { annualReview as zhCN } from '@perennial/messages/zh-CN/pages/annual-review';
import { useMessages } from '../../i18n/hooks.ts';

const pageMessages = translator(en, zhCN);

/** The texts of the page, of the annual report and of the quarterly report. */
export const useAnnualT = () =>
  [useMessages(pageMessages), useMessages(annualMessages), useMessages(quarterlyMessages)] as const;
