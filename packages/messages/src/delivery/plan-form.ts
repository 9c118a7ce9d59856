import { planForm as en } from '../en/pages/plan-form.ts';
import { defineMessages, type Translate } from '../translate.ts';
import { planForm as zhCN } from '../zh-CN/pages/plan-form.ts';

export const planFormMessages = defineMessages(en, zhCN);
export type PlanFormTranslate = Translate<typeof en>;
