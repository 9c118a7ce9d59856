import type { product as en } from '../../en/cli/product.ts';
import type { Translation } from '../../translate.ts';

export const product = {
  'product.applied':
    '{change, select, dryRun {校验通过（产品 {id} 第 {version} 版），未保存。} unchanged {产品 {id} 无变化，仍为第 {version} 版。} other {已保存产品 {id} 的第 {version} 版。}}',
  'product.noSites': '还没有站点使用该产品，请在站点的 installed 中添加 {id}。',
  'product.next': '下一步：perennial site test {site}',
  'siteTest.outcome': '{outcome, select, passed {通过} warning {警告} failed {失败} other {未测试}}',
  'siteTest.summary': '{site}：通过 {passed} 项，警告 {warnings} 项，失败 {failed} 项，未测试 {notTried} 项',
  'siteTest.empty': '站点 {site} 未配置产品文件、地址或连接，没有可测试的内容。',
  'siteTest.noProduct': '站点 {site} 已安装的产品都没有产品文件。',
  'siteTest.failed': '站点 {site} 测试未通过。',
  'siteTest.survey': '查看勘查清单：perennial site survey {site}',
} satisfies Translation<typeof en>;
