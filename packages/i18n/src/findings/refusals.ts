/** Why a command is not taken, and what to do then; written as in `plan-check.ts`. */
import { type MigrationRefusal, refusals as told } from '@perennial/domain/migration/run/refusals/rules';

const ofRuns: Record<MigrationRefusal, string> = {
  'state.ready': '运行尚未开始：请先启动',
  'state.started': '运行已经开始',
  'state.over': '运行已结束，不再接受任何操作',
  'state.paused': '已经暂停；请恢复',
  'state.notPaused': '没有暂停',
  'state.aborting': '正在全部撤销；如有失败，可用 retry 继续',
  'state.rollingBack': '正在回退；如有失败，可用 retry 继续',
  'state.finishing': '正在结束护航期',
  'state.cuttingOver': '切换已经开始：结束前只能中止',
  'phase.loaded': '已按批准的方案开始载入：请中止，再创建新的运行',
  'phase.copied': '所有表都已复制，没有可以限速的内容',
  'throttle.none': '没有手动限速：按方案进行',
  'phase.notGoNoGo': '此前各阶段全部通过、进入 go-no-go 阶段后才能开始切换',
  'phase.flipped': '已经切换：请回退，或结束护航期',
  'phase.notFlipped': '尚未切换：请改为中止',
  'approval.missing': '此关口的审批尚未完成；审批须由签署人签署，不能在此代办',
  'person.executor': '执行人不得是审批人或方案作者',
  'person.needed': '须由本人操作：请登录，或使用指明本人的密钥',
  'checklist.incomplete': '请按标识确认检查清单的每一项',
  'blocker.none': '没有此类阻碍；请查看该运行的阻碍',
  'blocker.open': '仍有阻碍；请查看该运行的阻碍',
  'finding.none': '该表没有可以作为风险接受的此项发现',
  'risk.unsigned': '该签名没有接受本次运行中该表的此项发现',
  'waive.nobody':
    '方案没有允许任何人放弃行或接受发现的问题：approvals.waive 未指定审批策略。请修正这些行，或中止后以指定了策略的方案创建新的运行',
  'plan.same': '方案与该运行现有的方案相同；如需重新演练（例如数据库已改动），请中止本次运行并另行启动',
  'tables.copying': '正在复制表：请等待复制停止，或中止',
  'rollback.closed': '回迁窗口已关闭，且方案没有为逾期回退指定审批',
  'issue.known': '该工单已属于本次运行',
};

const isRefusal = (id: string): id is MigrationRefusal => Object.hasOwn(told, id);

export const refusals: readonly (readonly [english: string, chinese: string])[] = [
  ...Object.keys(told)
    .filter(isRefusal)
    .map((id) => [told[id], ofRuns[id]] as const),
  ['there is no migration {}', '没有迁移运行 {}'],
  [
    '{} may not be stopped at {}: call the cut-over at {} or later, for the window that opens {}',
    '{1} 不能在 {2} 停机：请在 {3} 或之后开始切换，以便使用 {4} 开始的维护窗口',
  ],
  [
    '{} has no maintenance window that is long enough: agree on one and enter it as `maintenance` of the site',
    '{} 没有足够长的维护窗口：请约定窗口，并在站点台账中登记 `maintenance`',
  ],
  [
    'a plan has an author: sign in, or use a key that names its person',
    '方案须有作者：请登录，或使用指明本人的密钥',
  ],
  [
    '{} has been asked for ({}): once it is signed, `perennial approve {}`, send exactly this again',
    '已发起审批 {1}（{2}）：签署后（`perennial approve {3}`）请原样再次提交',
  ],
  [
    '{} waits for signatures ({}): once it is signed, `perennial approve {}`, send exactly this again',
    '审批 {1} 正在等待签署（{2}）：签署后（`perennial approve {3}`）请原样再次提交',
  ],
  ['allowed now: {}', '当前可执行：{}'],
  ['still missing: {}', '尚缺：{}'],
  [
    'pass a key with --key or PERENNIAL_KEY; keys end and can be revoked',
    '请用 --key 或 PERENNIAL_KEY 提供密钥；密钥会到期，也可能已被撤销',
  ],
  [
    'use a key of a role that may do this (locally: --as lead)',
    '请使用有此权限的角色的密钥（本机：--as lead）',
  ],
  ['wait a moment and repeat', '请稍候重试'],
  [
    'repeat with --wait 60; the same --idempotency-key never does it twice',
    '请加上 --wait 60 重试；同一 --idempotency-key 不会重复执行',
  ],
  ['{} cannot be reached: {}', '无法连接 {}：{}'],
  [
    'is it running? `npm start` starts everything locally; else give its address (--intake, --reporting, --notification)',
    '服务是否在运行？`npm start` 可在本机启动全部服务；否则请给出地址（--intake、--reporting、--notification）',
  ],
  ['no such row is held back', '没有这样的被隔离行'],
  ['{} of them are still held back', '其中 {} 行仍被隔离'],
  ['{} is still held back', '{} 仍被隔离'],
  ['{} of them are not held back', '其中 {} 行没有被隔离'],
  ['name the rows, or choose them by --table and --rule', '请列出行，或用 --table 和 --rule 选择'],
];
