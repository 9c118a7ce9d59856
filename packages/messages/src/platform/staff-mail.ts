/** The texts of ticket notifications for the vendor's staff. */
import { staff as en } from '../en/mail/staff.ts';
import { defineMessages } from '../translate.ts';
import { staff as zhCN } from '../zh-CN/mail/staff.ts';

export const staffMailMessages = defineMessages(en, zhCN);
