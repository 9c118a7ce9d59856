/** Acme's architecture and process assessments. Their figures are those of the demo's tickets and monitors on that day. */

import type { Scope } from '@perennial/domain/scope/rules';
import { decide } from '@perennial/features/prevention/assessment/actions/decide';
import {
  drawOf,
  editAssessment,
  openAssessment,
  submittedFrom,
} from '@perennial/features/prevention/assessment/actions/draft';
import { approvalOf } from '@perennial/features/prevention/assessment/actions/follow';
import {
  type AssessmentKind,
  type Finding,
  type Topic,
  topicsOf,
} from '@perennial/features/prevention/assessment/rules';
import type { YearSeed } from './past.ts';

type Story = {
  day: number;
  kind: AssessmentKind;
  summary: string;
  /** A finding makes its topic fair or poor; the others are good. `answer` is `yes`, or the reason for declining. */
  findings: (Finding & { answer?: string })[];
};

const stories: Story[] = [
  {
    day: 70,
    kind: 'architecture',
    summary:
      '上海工厂的 ERP 运行平稳，容量充足。主要风险是数据库只有一台主机，其次是月末报表与出入库作业争用数据库。',
    findings: [
      {
        topic: 'availability',
        risk: 'high',
        title: '数据库没有备机',
        cost: 6_000_000,
        annualBenefit: 14_400_000,
        observation: '数据库运行在单台主机上，硬件故障后只能从备份恢复，预计停机 6 小时。',
        recommendation: '增加一台流复制备机，并每半年演练一次切换',
        assumptions: '按每两年一次主机故障、每小时停产损失 4.8 万元估算。',
        withinDays: 120,
        answer: 'yes',
      },
      {
        topic: 'performance',
        risk: 'low',
        title: '月末报表占用生产库',
        cost: 4_500_000,
        annualBenefit: 1_200_000,
        observation: '月结期间的大报表与出入库作业争用数据库。',
        recommendation: '为报表单独部署只读库',
        assumptions: '按每月节省 10 个工时、每工时 100 元估算。',
        withinDays: 180,
        answer: '备机上线后再评估',
      },
    ],
  },
  {
    day: 330,
    kind: 'process',
    summary:
      '故障处理和变更控制执行到位。物料主数据缺少复核，新员工上岗前没有系统操作培训，两者是咨询和数据类工单的主要来源。',
    findings: [
      {
        topic: 'data',
        risk: 'medium',
        title: '物料主数据无人复核',
        cost: 1_600_000,
        annualBenefit: 4_800_000,
        observation: '新增物料由一人录入后直接生效，效期和计量单位的错误到出库时才被发现。',
        recommendation: '启用物料主数据的双人复核流程',
        assumptions: '按每月避免 2 次返工、每次 2,000 元估算。',
        withinDays: 60,
        answer: 'yes',
      },
      {
        topic: 'skills',
        risk: 'low',
        title: '新员工缺少上岗培训',
        cost: 500_000,
        annualBenefit: 1_800_000,
        observation: '仓库新员工靠同事带教，同样的操作问题反复提交到服务台。',
        recommendation: '把 ERP 操作课程纳入仓库岗位的入职培训',
        assumptions: '按每月减少 15 个工时、每工时 100 元估算。',
        withinDays: 90,
      },
    ],
  },
];

export const seedAssessments: YearSeed = async (past) => {
  const { store } = past;
  const deps = { store, now: past.now };
  const scope: Scope = { ...past.scope, actor: { id: 'wu-tao', kind: 'person', role: 'engineer' } };
  const owner: Scope = {
    ...past.scope,
    customer: 'acme',
    actor: { id: 'ma-li', kind: 'customer', role: 'customer-owner' },
  };
  for (const { day, kind, summary, findings } of stories) {
    const delivered = await past.on(day, async (at) => {
      const key = `demo/${past.contract.id}/${kind}`;
      const draft = await openAssessment(deps, scope, {
        key,
        kind,
        site: 'acme-shanghai',
        days: 90,
        hours: 16,
      });
      if (draft.state !== 'draft') return undefined;
      const topics = topicsOf(kind).map((id): Topic => {
        const risk = findings.find(({ topic }) => topic === id)?.risk;
        return { id, rating: risk === undefined ? 'good' : risk === 'high' ? 'poor' : 'fair' };
      });
      const written = await editAssessment(deps, scope, draft, {
        summary,
        topics,
        findings: findings.map(({ answer: _, ...finding }) => finding),
      });
      // Never stored as submitted, since its job would then request a real signature.
      const signed = submittedFrom(written);
      const approval = await past.sign(approvalOf(signed, at));
      const [{ id = '', by = { name: '' } } = {}] = approval.signatures;
      const signature = { id, name: by.name, at };
      const record = {
        ...signed,
        state: 'delivered',
        approval: approval.no,
        signature,
        sentTo: 'acme',
      } as const;
      return store.assessments.update(
        scope,
        draft.no,
        () => ({ record, action: 'delivered' }),
        (session) => store.draws.settle(session, drawOf(record), true),
      );
    });
    await past.on(day + 6, async () => {
      for (const [i, { answer }] of findings.entries()) {
        if (!delivered || answer === undefined) continue;
        const choice =
          answer === 'yes'
            ? ({ verdict: 'accepted' } as const)
            : ({ verdict: 'declined', reason: answer } as const);
        const { action } =
          (await decide(deps, owner, delivered, { finding: i + 1, ...choice }, false)).decisions.at(-1) ?? {};
        if (action)
          await past.on(day + 60, (at) =>
            store.improvements.update(scope, action, (old) => ({
              record: { ...old, state: 'done', closedAt: at, outcome: '已实施并验证' },
              action: 'changed',
            })),
          );
      }
    });
  }
};
