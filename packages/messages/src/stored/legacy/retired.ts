/** Findings that left the catalogue after 0.1; written as in `plan-check.ts`. */
export const retired: readonly (readonly [english: string, chinese: string])[] = [
  [
    'The site agent is too old for this plan. Update perennial-site-agent at the site.',
    '站点代理版本过旧，无法执行该方案，请先升级 perennial-site-agent',
  ],
  ['The site agent is too old for this. Update it.', '站点代理版本过旧，不支持此操作，请先更新。'],
  [
    'The site agent is too old for a survey. Update perennial-site-agent at the site.',
    '站点代理版本过旧，无法勘查。请在站点更新 perennial-site-agent。',
  ],
  [
    'Site agent {} is too old for migrations. Install the current one at the site.',
    '站点代理 {1} 版本过旧，不支持数据迁移，请在现场安装新版本',
  ],
  [
    'In a version 1 plan, a command that fails in the middle of a script or pipe does not fail its step: {}.',
    '在第 1 版方案中，脚本或管道中间的命令失败不会导致步骤失败：{1}。',
  ],
  ['Set `version: 2`.', '请改用 `version: 2`。'],
  [
    'The site has {} databases, but the migration runs only once.',
    '该站点有 {1} 个数据库（账套），但迁移命令只运行一次。',
  ],
  [
    'Unless the command migrates them all itself, set eachDatabase: true on migrate in the product file.',
    '除非该命令会自行迁移全部账套，否则请在产品文件的 migrate 中设置 eachDatabase: true。',
  ],
];
