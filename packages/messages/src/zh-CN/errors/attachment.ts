import type { attachment as en } from '../../en/errors/attachment.ts';
import type { Translation } from '../../translate.ts';

export const attachment = {
  'attachment.notListed': '每个文件名都须对应 `attachments` 中的一个哈希值。',
  'attachment.notUploaded': '请先上传附件：POST /v1/attachments',
  'attachment.someMissing': '有附件尚未上传。',
  'attachment.hashFormat': '请填写 POST /v1/attachments 返回的 SHA-256（64 位十六进制）。',
  'attachment.notFound': '附件不存在。客户须通过工单读取附件：/v1/tickets/NO/attachments/SHA256',
  'attachment.lost': '附件 {hash} 在 {storage} 中已丢失，请联系运维人员从备份恢复。',
  'attachment.corrupted': '附件 {hash} 在 {storage} 中已损坏，请联系运维人员从备份恢复。',
  'attachment.bucketFailed': '无法访问附件的 S3 存储（{reason}），请稍后重试。',
  'attachment.bucketRefused':
    '无法使用该存储桶：路径方式失败（{path}），子域名方式（--virtual-host）也失败（{subdomain}）。',
  'attachment.noBucket': '尚未连接 S3 存储桶，请先运行 `perennial storage connect`。',
  'attachment.bucketTest': '从存储桶读回的测试对象与写入的内容不一致。',
  'attachment.otherBucket': '新位置有 {count} 个附件缺失或损坏，请先将对象复制过去。',
  'attachment.bucketInUse': '存储桶仍在使用中。',
  'attachment.purged': '该文件已于 {date} 删除，原因是保留期限届满或发送人的个人信息已删除。',
  'attachment.empty': '请将文件作为请求体发送。',
  'attachment.executable': '不能上传可执行文件（{type}），请压缩后再上传。',
} satisfies Translation<typeof en>;
