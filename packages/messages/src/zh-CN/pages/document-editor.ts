import type { documentEditor as en } from '../../en/pages/document-editor.ts';
import type { Translation } from '../../translate.ts';

export const documentEditor = {
  'view': '编辑方式',
  'form': '表单',
  'yaml': 'YAML（高级）',
  'source': '{name}（YAML）',
  'unreadable':
    '当前内容有语法错误，或使用了表单不支持的写法，无法以表单显示。内容未作改动，请在 YAML 视图中继续编辑。',
} satisfies Translation<typeof en>;
