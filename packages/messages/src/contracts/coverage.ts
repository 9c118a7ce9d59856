import { coverage as en } from '../en/report/coverage.ts';
import { defineMessages } from '../translate.ts';
import { coverage as zhCN } from '../zh-CN/report/coverage.ts';

export const coverageMessages = defineMessages(en, zhCN);
