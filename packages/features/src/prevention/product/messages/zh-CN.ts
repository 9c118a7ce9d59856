import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const labels = {
  'product.singular': '产品',
  'product.plural': '产品',
  'product-version.singular': '产品文件版本',
  'product-version.plural': '产品文件版本',
} satisfies Translation<typeof en.labels>;

export const errors = {
  'product.notFound': '产品 {id} 还没有产品文件，请先执行 `perennial product apply`',
  'product.versionNotFound': '产品 {id} 的产品文件没有第 {version} 版',
  'product.changed': '产品 {id} 刚被他人修改，请查看最新版本后重新提交',
  'product.noCommands':
    '产品 {product} 没有包含 commands 的产品文件。请执行 `perennial product apply`，或在方案中填写 recipe 和 checks',
  'product.versionRequired': '采集版本需要版本命令，请填写升级命令，或为该采集项指定脚本',
  'product.engineRequired': '配置指标时须指定数据库类型，请添加 engine: postgresql 或 engine: mysql',
  'product.checksRequired':
    '升级后须检查 ERP 是否可用。请添加 checks，或添加一个 URL 形如 site:/login 的 HTTP 监控',
  'product.backupPair': 'backup 和 restoreCheck 须同时填写；都不填则使用内置备份',
  'product.dataRequired':
    '升级前须备份。请填写 engine 或 folders 以使用内置备份，或提供 backup 和 restoreCheck 命令',
  'product.rollbackRequired': '该迁移无法回退。请提供 undo 或 snapshot 命令，或填写 engine 以使用内置快照',
  'product.syntax': '脚本有语法错误：{detail}',
  'product.monitorsRefused': '站点 {site} 的监控未更新：{cause}',
} satisfies Translation<typeof en.errors>;

export const help = {
  'product': '产品文件：描述一次 ERP，所有站点共用',
  'product example': '输出产品文件示例',
  'product apply': '校验产品文件并保存为新版本',
  'product apply <file>': 'YAML 或 JSON 文件',
  'product apply --dry-run': '只校验，不保存',
  'product apply --encoding': '无法自动识别时，指定文件编码',
  'product list': '列出产品文件',
  'product show': '查看产品文件及其站点',
  'product show <id>': '产品标识',
  'product show --file-version': '查看文件的历史版本',
  'product show --source': '只输出文件原文',
} satisfies Translation<typeof en.help>;
