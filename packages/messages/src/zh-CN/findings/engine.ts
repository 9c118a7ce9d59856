import type { engine as en } from '../../en/findings/engine.ts';
import type { Translation } from '../../translate.ts';

export const engine = {
  'engine.source': '方案中的源库类型为 {kind}，实际为 {engine}。',
  'engine.target': '目标库是 {engine}，而非 {kind}。',
  'engine.version': '目标库为 PostgreSQL {version}，须为 {oldest} 或更高版本。',
} satisfies Translation<typeof en>;
