import type { proof as en } from '../../en/errors/proof.ts';
import type { Translation } from '../../translate.ts';

export const proof = {
  'proof.trailOnly':
    '报告仅与审计记录作了核对。如需核验副本，请运行：perennial migrate report {no} --verify FILE',
  'proof.rolledBack': '旧系统已恢复使用，两侧的行无法再比较。{remedy}',
  'proof.aborted': '迁移已中止，加载已撤销。{remedy}',
  'proof.otherHash': '报告与审计记录中的哈希不一致。',
  'proof.trailBroken': '报告的审计记录在 {at} 处中断：{why}',
} satisfies Translation<typeof en>;
