import type { erasure as en } from '../../en/errors/erasure.ts';
import type { Translation } from '../../translate.ts';

export const erasure = {
  'erasure.handOver': '{person} 须先交接以下事项：{subjects}。',
  'erasure.notRequested': '尚未申请擦除 {person} 的个人数据，请先申请：POST /v1/people/{person}/erase',
  'erasure.nothingToReview': '{person} 的个人信息删除没有待核对的内容。',
  'erasure.itemNotOpen': '条目 {id} 不在核对清单中，或已被勾选，请刷新清单。',
  'erasure.noDecision': '请至少指定一个要删除或保留的条目。',
  'erasure.notWaiting': '{person} 的数据擦除状态为 {phase}，无需确认。',
  'erasure.alreadyRequested': '{person} 的数据擦除已申请，当前状态为 {phase}。',
  'erasure.assignee': '工单 {no} 的处理人是 {person}，请改派他人。',
  'erasure.openApproval': '审批 {no} 尚未结束且涉及 {person}，请完成签署，或驳回后由他人重新发起。',
  'erasure.groupLead': '{person} 是维护组 {id} 的组长，请另行指定。',
  'erasure.onlyManager': '{person} 是 {id} 唯一的经理，请另行指定。',
  'erasure.onlyOnCall': '值班表 {id} 中没有其他人员，请先添加。',
  'erasure.counterpart': '{person} 是合同 {id} 的对口人，请更新合同并另行指定。',
  'erasure.final': '{person} 的个人数据已擦除且无法恢复，新增人员请使用其他标识。',
  'retention.onHold': '法律保全期间不能删除数据。管理员可在“系统管理 > 数据保留”中解除保全。',
  'handover.owns': '{person} 负责 {subject}。',
  'handover.badSuccessor': '{person} 不能接手，请选择同一单位的其他在职人员。',
} satisfies Translation<typeof en>;
