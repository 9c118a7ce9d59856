/** The texts of backups, drills, security reviews and advisories, for pages, reports and the CLI. */
import { defineMessages, type Translate } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';

export const recoveryTexts = defineMessages(en.recovery, zhCN.recovery);
export type RecoveryT = Translate<typeof en.recovery>;

export const securityTexts = defineMessages(en.security, zhCN.security);
export type SecurityT = Translate<typeof en.security>;

export const checkNameOf = (t: SecurityT, { id, name }: { id: string; name?: string | undefined }): string =>
  name ?? (`check.${id}` in en.security ? t(`check.${id}` as 'check.audit-gaps') : id);
