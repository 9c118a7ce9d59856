import type { migration as en } from '../../en/rules/migration.ts';
import type { Translation } from '../../translate.ts';

export const migration = {
  'migration.state.ready': '迁移尚未开始，请先启动。',
  'migration.state.started': '迁移已经开始。',
  'migration.state.over': '迁移已结束，不能再操作。',
  'migration.state.finishing': '正在结束护航期。',
  'migration.state.cuttingOver': '割接进行中，结束前只能中止。',
  'migration.phase.loaded': '已按批准的方案开始加载，请用新方案重新载入。',
  'migration.phase.copied': '所有表均已复制完成，无需限速。',
  'migration.throttle.none': '当前没有手动限速，按方案执行。',
  'migration.phase.notGoNoGo': '此前各阶段全部通过并进入切换决策阶段后，才能开始割接。',
  'migration.phase.noSignOffDue': '没有等待提请签署的试载入。',
  'migration.phase.flipped': '割接已完成，请回退或结束护航期。',
  'migration.phase.notFlipped': '尚未割接，请改为中止迁移。',
  'migration.approval.missing': '该关口的审批尚未完成，请先完成签署。',
  'migration.person.executor': '执行人不能是方案的申请人或审批人。',
  'migration.checklist.incomplete': '请用 `--done` 加标识，逐项确认检查清单。',
  'migration.blocker.open': '迁移仍有阻塞项，请先处理。',
  'migration.finding.none': '该表没有可作为风险接受的此项发现。',
  'migration.risk.unsigned': '该签名不适用于本次迁移中该表的此项发现。',
  'migration.waive.nobody':
    '方案的 approvals.waive 未指定审批策略，因此不能排除数据行或接受风险。请修正这些行，或用指定了策略的方案重新载入。',
  'migration.plan.editedMeanwhile': '方案刚被其他人修改，请查看最新方案后重试。',
  'migration.plan.same': '方案没有变化。如需重新演练（例如数据库已改动），请重新载入。',
  'migration.tables.copying': '正在复制表，请等待复制停止，或中止迁移。',
  'migration.rollback.closed': '反向同步窗口已关闭，且方案未指定逾期回退的审批策略。',
  'migration.issue.known': '该工单已关联到本次迁移。',
} satisfies Translation<typeof en>;
