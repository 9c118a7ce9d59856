/** Changes of the last quarter: three that held, and one that was rolled back. */

import { dayMs, hourMs } from '@perennial/domain/contracts/calendar/dates';
import type { ChangeContent, ChangeStep } from '@perennial/domain/delivery/change/rules';
import { checkKinds } from '@perennial/domain/desk/ticket/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';

type Change = Pick<ChangeContent, 'kind' | 'title' | 'reason' | 'modules' | 'impact'> & {
  /** Of the quarter, from 0. */
  on: number;
  /** Why it was rolled back. */
  undone?: string;
};

const changes: Change[] = [
  {
    on: 11,
    kind: 'configuration',
    title: '冷链批次优先拣货',
    reason: '避免临期报废',
    modules: ['inventory'],
    impact: '拣货单',
  },
  {
    on: 39,
    kind: 'interface',
    title: 'MES 报工改为批量传输',
    reason: '减少接口等待',
    modules: ['production'],
    impact: '工单报工',
    undone: '批量传输丢失部分工序，已恢复逐条报工',
  },
  {
    on: 53,
    kind: 'data-fix',
    title: '补录上半年退货批次',
    reason: '批次追溯不完整',
    modules: ['inventory'],
    impact: '追溯报表',
  },
  {
    on: 74,
    kind: 'configuration',
    title: '开票接口超时放宽至 60 秒',
    reason: '月末开票失败',
    modules: ['finance'],
    impact: '开票',
  },
];

const engineer = { id: 'wu-tao', name: '吴涛' };

const stepsOf = (no: string, { undone }: Change): [after: number, step: ChangeStep][] => {
  const checks = checkKinds.map((kind) => ({ kind, result: 'pass' as const }));
  const begun: [number, ChangeStep][] = [
    [hourMs, { name: 'ask', approval: `${no}.change.1` }],
    [5 * hourMs, { name: 'grant' }],
    [11 * hourMs, { name: 'execute', executor: engineer }],
  ];
  return undone === undefined
    ? [
        ...begun,
        [12 * hourMs, { name: 'verify', checks }],
        [12 * hourMs, { name: 'close' }],
        [15 * dayMs, { name: 'assess', result: 'effective', note: '未再出现' }],
      ]
    : [...begun, [13 * hourMs, { name: 'rollback', result: 'equal', reason: undone }]];
};

/** `from`: when the quarter began. Repeated, they are the same changes. */
export const seedChanges = async (store: Store, { tenant }: Scope, from: number): Promise<void> => {
  const scope: Scope = {
    tenant,
    requestId: 'demo-seed',
    actor: { id: 'sun-qian', kind: 'person', role: 'qa', name: '孙倩' },
  };
  for (const [i, change] of changes.entries()) {
    const { on, undone: _, ...what } = change;
    const openedAt = from + on * dayMs + 10 * hourMs;
    const opening = await store.changes.open(scope, {
      content: {
        ...what,
        customer: 'acme',
        risk: 'normal',
        sites: ['acme-shanghai'],
        items: [],
        evidence: [],
        rollbackPlan: '恢复变更前的设置',
      },
      author: { id: 'li-wei', name: '李伟' },
      openedAt,
      request: { key: `demo-change-${i}`, bodyHash: change.title },
    });
    if (opening.kind === 'conflict') throw new Error(`the demo's change ${i} was another one before`);
    const { no } = opening.record;
    for (const [after, step] of stepsOf(no, change))
      await store.changes.step(scope, no, step, { id: `${no}-${step.name}`, at: openedAt + after });
  }
};
