/** The texts of problems that mail, reports, the CLI and the console share. */
import { problem as en } from './en/report/problem.ts';
import { translator } from './translate.ts';
import { problem as zhCN } from './zh-CN/report/problem.ts';

export const problemMessages = translator(en, zhCN);
