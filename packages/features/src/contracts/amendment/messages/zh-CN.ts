import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const errors = {
  'amendment.ownGate': '合同修订的确认由系统发起。如需再次发起，请前往合同页面。',
  'amendment.nothingToConfirm': '第 {version} 版无需客户确认。',
} satisfies Translation<typeof en.errors>;

export const help = {
  'amendment': '需要客户负责人确认的合同修订',
  'amendment <contract>': '合同 ID',
  'amendment list': '列出修订及其确认状态',
  'amendment request': '再次请客户负责人确认',
  'amendment request <version>': '合同版本号',
  'paper': '已签署合同及补充协议的扫描件',
  'paper <contract>': '合同 ID',
  'paper list': '列出扫描件',
  'paper add': '为最新版本上传扫描件，最大 25 MB',
  'paper add <file>': '文件，例如 PDF',
  'paper remove': '移除传错的扫描件',
  'paper remove <paper>': '编号，例如 CP-1001',
} satisfies Translation<typeof en.help>;

export const texts = {
  'title': '《{contract}》的修订',
  'request': '我司已登记以下修订，请确认与双方的约定一致。',
  'applies': '新条款已登记为自 {time} 起执行。',
  'refusal': '合同上会标明客户有异议；我司改回之前，系统仍按新条款执行。',
  'subject': '《{contract}》已修订',
  'lead': '自 {time} 起执行以下修订，无需确认。如与约定不符，请联系我司。',
  'noOwner': '{customer}没有可联系的客户负责人，本通知未发给客户，请代为转达。',
  'state.unacknowledged': '第 {version} 版修订尚未经客户确认',
  'state.objected': '客户对第 {version} 版修订有异议',
  'state.acknowledged': '第 {version} 版修订已经客户确认',
  'open': '查看修订内容',
  'requestAgain': '发起确认',
  'paper.singular': '合同扫描件',
  'paper.plural': '合同扫描件',
  'attach': '上传扫描件',
  'amendmentOf': '第 {version} 版修订的补充协议',
  'original': '原合同',
  'paperOf': '文件对应',
  'byPaper': '第 {version} 版修订：已签署纸质文件（服务商登记）',
  'withdrawn': '该修订已更正，或已上传双方签署的文件。',
  'attachHint': '客户也可以下载。每个文件最大 25 MB。',
  'noPapers': '尚未上传已签署的合同或补充协议。',
  'ofVersion': '{name}（第 {version} 版）',
  'remove': '移除',
} satisfies Translation<typeof en.texts>;
