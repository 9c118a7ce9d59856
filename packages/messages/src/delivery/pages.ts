/** The console's texts for changes, releases, regulations, approvals and plans. They are loaded with those pages. */
import { delivery as en } from '../en/pages/delivery.ts';
import { defineMessages, type Translate } from '../translate.ts';
import { delivery as zhCN } from '../zh-CN/pages/delivery.ts';

export type DeliveryTranslate = Translate<typeof en>;

export const deliveryMessages = defineMessages(en, zhCN);
