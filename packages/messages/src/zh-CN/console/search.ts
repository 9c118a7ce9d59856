import type { search as en } from '../../en/console/search.ts';
import type { Translation } from '../../translate.ts';

export const search = {
  'search.title': '搜索',
  'search.label': '关键词、编号或问题',
  'search.palette': '搜索工单、文章和页面',
  'search.results': '工单和文章',
  'search.showAll': '查看全部结果',
  'search.kinds': '结果类型',
  'search.only.all': '全部',
  'search.only.ticket': '工单',
  'search.only.article': '文章',
  'search.kind.ticket': '工单',
  'search.kind.article': '文章',
  'search.count': '共 {count} 条结果',
  'search.best': '仅显示最相关的 {count} 条，可增加关键词缩小范围。',
  'search.start': '搜索工单和文章',
  'search.startHint': '已关闭的工单及其消息也能搜到。批号、UDI 或错误码输入其中一段即可。',
  'search.empty': '没有匹配的工单或文章',
  'search.emptyHint': '请换个说法，或输入编号中连续的三个以上字符。',
  'search.indexing': '正在为导入的或较早的工单建立索引，结果可能不全。',
} satisfies Translation<typeof en>;
