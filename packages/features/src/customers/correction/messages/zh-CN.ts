import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const errors = {
  'correction.notSigned': '{report} 不是本合同已定稿的报告，请填写报告期间或年度评审编号。',
  'correction.replaced': '{report} 已由 {other} 更正，如需再次更正，请针对后者发起。',
  'correction.nothingDiffers': '{report} 的数据与重新计算的结果一致，无需更正。',
} satisfies Translation<typeof en.errors>;
