import type { attachment as en } from '../../en/errors/attachment.ts';
import type { Translation } from '../../translate.ts';

export const attachment = {
  'attachment.notUploaded': '请先上传附件：POST /v1/attachments',
  'attachment.someMissing': '有附件尚未上传。',
} satisfies Translation<typeof en>;
