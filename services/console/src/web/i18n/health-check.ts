import { healthCheck as en } from '@perennial/messages/en/pages/health-check';
import { healthCheckMessages } from '@perennial/messages/health-check';
import { translator } from '@perennial/messages/translate';
import { healthCheck as zhCN } from '@perennial/messages/zh-CN/pages/health-check';
import { useMessages } from './hooks.ts';

const pageMessages = translator(en, zhCN);

/** The texts of the pages, and those that they share with the report. */
export const useHealthCheckT = () => [useMessages(pageMessages), useMessages(healthCheckMessages)] as const;
