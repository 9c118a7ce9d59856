/** The texts of satisfaction surveys that mail, the survey page, the CLI and the console share. */
import { survey as en } from './en/report/survey.ts';
import { translator } from './translate.ts';
import { survey as zhCN } from './zh-CN/report/survey.ts';

export const surveyMessages = translator(en, zhCN);
