/** Why a customer's site does not answer; written as in `plan-check.ts`. */
export const sites: readonly (readonly [english: string, chinese: string])[] = [
  ['its agent has stopped asking for tasks', '其代理程序已停止领取任务'],
  ['the connection was lost, or the shell ended', '连接中断，或 shell 已退出'],
  ['the connection was closed', '连接已关闭'],
  ['{}: the connection was closed', '{}：连接已关闭'],
  [
    '{} of this machine is not open to the site; name it in PERENNIAL_SITE_FOLDERS, or say by ssh where it lies',
    '站点无权使用本系统服务器上的目录 {}。请填写 SSH 主机，或请运维人员将该目录加入 PERENNIAL_SITE_FOLDERS',
  ],
  ['{} opens no shell', '{} 无法打开 shell'],
  ['{}: the host shows another {} key than the one that is pinned', '{}：主机出示的 {} 公钥与登记的公钥不同'],
  ['{} is at work at {}: it has to end there first', '{} 正在 {} 进行升级：须先在该站点结束'],
  [
    'the site has {}, not {}: skip it, correct `installed` in the register of sites, and plan it anew',
    '站点为 {}，而非 {}：请跳过该站点，更正站点台账中的 `installed`，再重新制定方案',
  ],
  [
    '{} was withdrawn meanwhile: skip the site, or abort the upgrade',
    '{} 已在此期间撤回：请跳过该站点，或中止升级',
  ],
  [
    'the plan of the upgrade was changed meanwhile: skip the site, and retry it once the new plan is signed',
    '升级方案已在此期间变更：请跳过该站点，待新方案签署后再用 retry 重试',
  ],
  ['there is no such folder', '目录不存在'],
  ['the journal cannot be written', '步骤日志无法写入'],
  ['the journal cannot be written: {}', '步骤日志无法写入：{}'],
];
