import type { article as en } from '../../en/labels/article.ts';
import type { Translation } from '../../translate.ts';

export const article = {
  'revisionState.draft': '草稿',
  'revisionState.in-review': '待审核',
  'revisionState.published': '已发布',
  'revisionState.superseded': '已被取代',
  'revisionState.withdrawn': '已下架',
  'revisionState.discarded': '已放弃',

  'revisionStep.submit': '提交审核',
  'revisionStep.publish': '发布',
  'revisionStep.return': '退回修改',
  'revisionStep.discard': '放弃草稿',
  'revisionStep.withdraw': '下架',

  'articleSection.problem': '问题现象',
  'articleSection.workaround': '临时措施',
  'articleSection.solution': '解决方法',
  'articleSection.prevention': '预防措施',
} satisfies Translation<typeof en>;
