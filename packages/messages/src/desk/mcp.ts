import { mcp as en } from '../en/cli/mcp.ts';
import { defineMessages } from '../translate.ts';
import { mcp as zhCN } from '../zh-CN/cli/mcp.ts';

export const mcpMessages = defineMessages(en, zhCN);
