import { contractTerms as en } from '../en/pages/contract-terms.ts';
import { defineMessages, type Translate } from '../translate.ts';
import { contractTerms as zhCN } from '../zh-CN/pages/contract-terms.ts';

export const contractTermsMessages = defineMessages(en, zhCN);
export type ContractTermsTranslate = Translate<typeof en>;
