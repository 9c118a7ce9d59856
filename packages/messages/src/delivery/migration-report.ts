/** The texts of the migration report. */

import { migration as migrationEn } from '../en/report/migration.ts';
import { defineMessages } from '../translate.ts';
import { migration as migrationZh } from '../zh-CN/report/migration.ts';

export const migrationReportMessages = defineMessages(migrationEn, migrationZh);
