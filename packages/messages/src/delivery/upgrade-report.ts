import { upgrade as en } from '../en/report/upgrade.ts';
import { defineMessages } from '../translate.ts';
import { upgrade as zh } from '../zh-CN/report/upgrade.ts';

export const upgradeReportMessages = defineMessages(en, zh);
