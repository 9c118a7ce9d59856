import type { release as en } from '../../en/errors/release.ts';
import type { Translation } from '../../translate.ts';

export const release = {
  'release.cycle': '以下版本循环依赖，无法确定安装顺序：{cycle}。请放宽版本范围，或删除一项依赖。',
  'release.immutable': '版本 {id} 的状态为 {state}，内容不可再修改，请使用新的版本号。',
  'release.draftNotWithdrawn': '版本 {id} 仍是草稿，无需撤回。',
} satisfies Translation<typeof en>;
