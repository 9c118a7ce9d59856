import type { attachment as en } from '../../en/errors/attachment.ts';
import type { Translation } from '../../translate.ts';

export const attachment = {
  'attachment.notUploaded': '请先上传附件：POST /v1/attachments',
  'attachment.someMissing': '有附件尚未上传。',
  'attachment.hashFormat': '请填写 POST /v1/attachments 返回的 SHA-256（64 位十六进制）。',
  'attachment.notFound': '附件不存在。客户须通过工单读取附件：/v1/tickets/NO/attachments/SHA256',
  'attachment.empty': '请将文件作为请求体发送。',
  'attachment.executable': '不能上传可执行文件（{type}），请压缩后再上传。',
} satisfies Translation<typeof en>;
