/** Symptoms and results of self-diagnosis, for its page and its tickets. */
import { diagnosis as en } from './en/pages/diagnosis.ts';
import { type Translate, translator } from './translate.ts';
import { diagnosis as zhCN } from './zh-CN/pages/diagnosis.ts';

export type DiagnosisTranslate = Translate<typeof en>;

export const diagnosisMessages = translator(en, zhCN);
