import type { article as en } from '../../en/errors/article.ts';
import type { Translation } from '../../translate.ts';

export const article = {
  'article.notFound': '文章 {no} 不存在。',
  'article.notPublished': '文章 {no} 尚未发布。',
  'article.notAnImage': '附件 {sha256} 不是已上传的 PNG、JPEG、GIF 或 WebP 图片。',
  'article.tooManyImages': '一篇文章最多包含 {max} 张图片。',
  'article.reviewInPast': '复审日期必须晚于今天。',
  'article.ticketNotSolved': '工单 {no} 尚未解决，解决后才能转为文章。',
  'article.personalDetails':
    '文章中有 {count} 处疑似个人信息、客户信息或工单截图，发布后所有客户可见。请先删除，或确认无误后再发布（acceptFindings）。',
  'problem.article.personalDetails': '文章含有个人或客户信息',

  'revision.illegalStep': '第 {number} 版的状态为“{revisionState}”，不能执行“{revisionStep}”。',
  'revision.ownWork': '此版本由您最后编辑，须由其他人审核发布。',
  'revision.conflict': '{no} 在您打开之后已被修改，请查看最新内容后重试。',
  'problem.revision.illegalStep': '当前版本状态不允许此操作',
  'problem.revision.ownWork': '不能审核自己编写的内容',
  'problem.revision.conflict': '内容已被修改',
} satisfies Translation<typeof en>;
