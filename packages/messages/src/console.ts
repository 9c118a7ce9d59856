/** The texts of the web console, together with the shared labels. */

import { admin as adminEn } from './en/console/admin.ts';
import { approval as approvalEn } from './en/console/approval.ts';
import { common as commonEn } from './en/console/common.ts';
import { contract as contractEn } from './en/console/contract.ts';
import { migration as migrationEn } from './en/console/migration.ts';
import { report as reportEn } from './en/console/report.ts';
import { ticket as ticketEn } from './en/console/ticket.ts';
import { upgrade as upgradeEn } from './en/console/upgrade.ts';
import { labels } from './labels.ts';
import { translator } from './translate.ts';
import { admin as adminZh } from './zh-CN/console/admin.ts';
import { approval as approvalZh } from './zh-CN/console/approval.ts';
import { common as commonZh } from './zh-CN/console/common.ts';
import { contract as contractZh } from './zh-CN/console/contract.ts';
import { migration as migrationZh } from './zh-CN/console/migration.ts';
import { report as reportZh } from './zh-CN/console/report.ts';
import { ticket as ticketZh } from './zh-CN/console/ticket.ts';
import { upgrade as upgradeZh } from './zh-CN/console/upgrade.ts';

export const consoleMessages = translator(
  {
    ...labels.en,
    ...commonEn,
    ...adminEn,
    ...approvalEn,
    ...contractEn,
    ...migrationEn,
    ...reportEn,
    ...ticketEn,
    ...upgradeEn,
  },
  {
    ...labels['zh-CN'],
    ...commonZh,
    ...adminZh,
    ...approvalZh,
    ...contractZh,
    ...migrationZh,
    ...reportZh,
    ...ticketZh,
    ...upgradeZh,
  },
);
