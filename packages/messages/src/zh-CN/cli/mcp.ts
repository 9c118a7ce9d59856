import type { mcp as en } from '../../en/cli/mcp.ts';
import type { Translation } from '../../translate.ts';

export const mcp = {
  standardDescription: '服务台已登记此工单，详细情况稍后补充。',
  proposal: '以下描述由 AI 助手起草。核对后填入工单信息，客户才能看到。\n\n{description}',
  chooseOne: '无法根据“{typed}”确定是哪一个，请从中选择：{choices}。',
  needsNotes: 'AI 助手起草的内容须先存为内部备注等待核对，而您的角色不能添加内部备注。请在控制台创建工单。',
  noteFailed: '工单 {no} 已创建，但内容未能保存：{cause} 请用相同的参数再调用一次。',
  unreachable: '无法连接 Perennial（{url}）：{cause}。可以放心重试。',
} satisfies Translation<typeof en>;
