import type { article as en } from '../../en/cli/article.ts';
import type { Translation } from '../../translate.ts';

export const article = {
  'article.outcome.created': '已创建',
  'article.outcome.updated': '已更新',
  'article.outcome.unchanged': '无变化',
  'article.outcome.published': '已发布',
  'article.outcome.skipped': '已跳过',
  'article.outcome.failed': '失败',
  'article.someFailed': '{count} 个文件失败。请按上述原因处理后重新执行。',
  'article.unreadable': '无法读取文件夹 {name}：{cause}',
  'article.noFiles': '{name} 中没有 Markdown（.md）或 Word（.docx）文件。',
  'article.otherFile': '不是 Markdown（.md）或 Word（.docx）文件。',
  'article.fileOutside': '文件不在导入的文件夹内，请先复制进来。',
  'article.fileMissing': '文件不存在。',
  'article.fileTooLarge': '文件超过 25 MB。',
  'article.empty': '文件没有正文。',
  'article.tooLong': '正文有 {length, number} 个字符，超过 {max, number} 的上限，请拆分文件。',
  'article.oldOrEncrypted': '文件已加密，或为旧版 .doc 格式。请用 Word 另存为不带密码的 .docx 文件。',
  'article.damaged': '文件已损坏或不是 .docx 格式，请用 Word 另存为 .docx 文件。（{cause}）',
  'article.wordPart': '文档中有内容未能导入：{message}',
  'article.wordObjects': '图表、SmartArt 或嵌入的文件未导入，请在文档中改为图片。',
  'article.frontMatter': '文件开头的元数据（front matter）不是有效的 YAML：{cause}',
  'article.ignoredProperty': '文章没有“{name}”属性，已忽略。',
  'article.htmlAsText': '正文含有 HTML 标签，将按普通文字显示。',
  'article.pictureLeftOut': '图片 {name} 未导入：{cause}',
  'article.notPicture': '请转换为 PNG、JPEG、GIF 或 WebP 格式。',
  'article.remotePicture': '网络图片 {name} 已改为链接。如需显示，请先保存到文件夹中。',
  'article.linkLeftOut': '{name} 未导入为文章，指向它的链接已改为普通文字。',
  'article.editedSince': '文件有改动，但文章在上次导入后已被人编辑，因此未覆盖。请在控制台中修改。',
  'article.keptEdit': '文章在导入后已被人编辑，本次保持原样。',
  'article.sameFile': '相同内容此前已从 {path} 导入。',
  'article.sameTitle':
    '已有同名文章 {no}，来自 {path}。如需更新该文章，请沿用原文件名，并用 --source 指定该路径的第一段；如需另建文章，请修改标题。',
  'article.nextSubmit': '如需提交审核，请加上 --submit 重新执行。',
  'article.nextPublish':
    '审核后，请由另一位组长、质量负责人或管理员执行：perennial article publish --source "{source}"',
  'article.unknownSource': '没有从“{source}”导入的文章。请填写文件夹名，不含路径。',
  'article.notInReview': '仍是草稿。请在控制台中提交审核，或在导入时加上 --submit。',
  'article.hasFindings':
    '文章将对所有客户可见，但含有个人或客户信息：{details}。请删除，或在控制台中确认后发布。',
} satisfies Translation<typeof en>;
