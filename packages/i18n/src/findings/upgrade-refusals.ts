/** Why an upgrade, or one site of it, does not take a command, and what to do then; written as in `plan-check.ts`. */
import { type UpgradeRefusal, upgradeRefusals } from '@perennial/domain/upgrade/run/refusals/rules';
import { type SiteRefusal, siteRefusals } from '@perennial/domain/upgrade/site/refusals/rules';

const ofUpgrades: Record<UpgradeRefusal, string> = {
  'state.ready': '升级尚未开始：请先启动',
  'state.started': '升级已经开始',
  'state.over': '升级已结束；只能再用 rollback 将其站点回退',
  'state.paused': '已经暂停；请恢复',
  'state.notPaused': '没有暂停',
  'state.aborting': '正在中止；如有失败，可用 retry 继续',
  'state.rollingBack': '正在回退站点；如有失败，可用 retry 继续',
  'notice.running': '已承诺提前通知客户，通知期结束前不会开始任何站点',
  'rollout.notBegun': '尚无批次开始：请改为中止',
  'wave.none': '没有该批次，或该批次尚未开始',
  'wave.running': '有批次正在进行：请暂停，并等待其站点全部停下',
  'blocker.none': '没有此类阻碍；请查看该升级的阻碍',
  'finding.none': '没有可以接受的此项发现',
  'plan.same': '方案与该升级现有的方案相同',
  'person.needed': '须由本人操作：请登录，或使用指明本人的密钥',
};

const ofSites: Record<SiteRefusal, string> = {
  'site.planned': '该站点所在的批次尚未开始',
  'site.done': '该站点已是新版本：请改为回退',
  'site.skipped': '该站点已被跳过',
  'site.rolledBack': '该站点已回到旧版本：可用 retry 重新升级',
  'site.rollingBack': '该站点正在回退',
  'site.untouched': '该站点尚未有任何改动：请改为跳过',
  'site.down': '用户已离线：请改为回退',
  'site.soaking': '用户已在使用新版本：请改为回退',
  'site.over': '该站点已结束：可用 retry 重新升级',
  'plan.unsigned':
    '升级方案的当前版本尚未签署，签署前不会开始任何站点：请先完成签署（`perennial upgrade show` 会列出审批），再用 retry 重试',
  'plan.leftOut': '当前升级方案不再包含该站点：请用 `perennial upgrade replan` 将其加入，或为其另行创建升级',
  'notice.running': '新方案的客户通知期尚未结束：请在结束后用 retry 重试',
  'blocker.none': '该站点没有任何阻碍',
  'finding.none': '没有可以接受的此项发现；请查看该站点的阻碍',
  'window.past': '窗口须在将来结束，且不超过七天',
  'person.needed': '须由本人操作：请登录，或使用指明本人的密钥',
};

const isOfUpgrade = (id: string): id is UpgradeRefusal => Object.hasOwn(upgradeRefusals, id);
const isOfSite = (id: string): id is SiteRefusal => Object.hasOwn(siteRefusals, id);

export const refusalsOfUpgrades: readonly (readonly [english: string, chinese: string])[] = [
  ...Object.keys(siteRefusals)
    .filter(isOfSite)
    .map((id) => [siteRefusals[id], ofSites[id]] as const),
  ...Object.keys(upgradeRefusals)
    .filter(isOfUpgrade)
    .map((id) => [upgradeRefusals[id], ofUpgrades[id]] as const),
  [
    'the plan of the upgrade was changed meanwhile: skip the site, and retry it once the new plan is signed',
    '升级方案已在此期间变更：请跳过该站点，待新方案签署后再用 retry 重试',
  ],
  ['no site there has its version from this upgrade', '该处没有站点因此次升级而处于新版本'],
  ['{} is at work at {}: wait until it has ended there', '{} 正在 {} 进行升级：请等待其在该站点结束'],
  [
    '{} by now, and this upgrade knows the way back from {} alone: roll back the later upgrade first',
    '{}；此次升级只能从 {} 回退：请先回退后来的升级',
  ],
];
