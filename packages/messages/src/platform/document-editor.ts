import { documentEditor as en } from '../en/pages/document-editor.ts';
import { defineMessages } from '../translate.ts';
import { documentEditor as zhCN } from '../zh-CN/pages/document-editor.ts';

export const documentEditorMessages = defineMessages(en, zhCN);
