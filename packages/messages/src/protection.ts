/** The texts of backups, drills, security reviews and advisories, for pages, reports and the CLI. */
import { recovery } from './en/pages/recovery.ts';
import { security } from './en/pages/security.ts';
import { type Translate, translator } from './translate.ts';
import { recovery as recoveryZh } from './zh-CN/pages/recovery.ts';
import { security as securityZh } from './zh-CN/pages/security.ts';

export const recoveryTexts = translator(recovery, recoveryZh);
export type RecoveryT = Translate<typeof recovery>;

export const securityTexts = translator(security, securityZh);
export type SecurityT = Translate<typeof security>;

export const checkNameOf = (t: SecurityT, { id, name }: { id: string; name?: string | undefined }): string =>
  name ?? (`check.${id}` in security ? t(`check.${id}` as 'check.audit-gaps') : id);
