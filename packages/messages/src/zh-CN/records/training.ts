import type { training as en } from '../../en/records/training.ts';
import type { Translation } from '../../translate.ts';

export const training = {
  'document.singular': '受控文件',
  'document.plural': '受控文件',
  'course.singular': '课程',
  'course.plural': '课程',
  'training-session.singular': '培训场次',
  'training-session.plural': '培训场次',
  'assignment.singular': '学习任务',
  'assignment.plural': '学习任务',
  'survey.singular': '满意度调查',
  'survey.plural': '满意度调查',
  'survey-plan.singular': '调查计划',
  'survey-plan.plural': '调查计划',
} satisfies Translation<typeof en>;
