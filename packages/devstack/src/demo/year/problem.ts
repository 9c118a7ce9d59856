/** A fault that recurred three times, and the problem that ended it. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { takeArticleStep } from '@perennial/domain/desk/article/steps';
import { dateAt } from '@perennial/domain/time/dates';
import { checkEffect } from '@perennial/features/prevention/problem/actions/check';
import type { Problem } from '@perennial/features/prevention/problem/rules';
import { incidentOf, newProblem, settled } from '@perennial/features/prevention/problem/rules/steps';
import type { Past, YearSeed } from './past.ts';
import { pastTicket } from './tickets.ts';

const title = '夜间批处理后库存余额与批次明细不一致';
const workaround = '在“库存 › 工具”中对受影响的物料运行“重算余额”，然后重新打印拣货单。';

const publishKnownError = async ({ store, scope, now }: Past): Promise<string> => {
  const author = { ...scope, actor: { id: 'wu-tao', kind: 'person', role: 'engineer' } } as const;
  const body = `## 现象\n\n早班的库存余额与批次明细之和不一致。\n\n## 应急措施\n\n${workaround}`;
  const { no } = await store.articles.create(author, {
    content: {
      title: `已知错误：${title}`,
      body,
      language: 'zh-CN',
      visibility: 'public',
      modules: ['inventory'],
      roles: [],
    },
  });
  for (const [step, by, action] of [
    ['submit', 'wu-tao', 'submitted'],
    ['publish', 'chen-jie', 'published'],
  ] as const)
    await store.articles.update(author, no, (old) => ({
      ...takeArticleStep(old, step, { by, at: now() }, '2099-12-31'),
      action,
    }));
  return no;
};

const actions = [
  ['corrective', '夜间批处理改为按物料加锁后再重算余额'],
  ['preventive', '每日巡检增加余额与批次明细的核对'],
] as const;

export const seedProblem: YearSeed = async (past) => {
  const { store, scope, contract, on, now } = past;
  const tickets = [];
  for (const day of [8, 15, 22])
    tickets.push(
      await pastTicket(past, day, {
        title,
        kind: 'data',
        urgent: ['department', 'high'],
        workaround: 70,
        solved: 6,
        rating: 4,
      }),
    );
  const incidents = tickets.flatMap((ticket) => (ticket ? incidentOf(ticket) : []));
  const head = {
    state: 'investigating',
    origin: 'recurring',
    key: `demo/${contract.id}`,
    title,
    owner: 'wu-tao',
  } as const;
  const problem = await on(25, () => store.problems.create(scope, newProblem(head, incidents, now())));
  if (!problem) return;
  const change = (action: string, changes: Partial<Problem>) =>
    store.problems.update(scope, problem.no, (old) => ({ record: settled({ ...old, ...changes }), action }));
  const analysed = await on(28, async (at) => {
    const { id, customer, timeZone } = contract;
    const added: Problem['actions'] = [];
    for (const [kind, what] of actions) {
      const { no } = await store.improvements.create(scope, {
        contract: id,
        customer,
        what,
        because: problem.no,
        owner: 'wu-tao',
        state: 'open',
        dueOn: dateAt(timeZone, at + 21 * dayMs),
        openedAt: at,
        openedBy: 'wu-tao',
      });
      added.push({ no, kind, customer });
    }
    const whys = [
      '余额重算漏掉了部分入库记录',
      '重算期间 MES 仍在写入入库记录',
      '批处理没有对物料加锁',
      '设计时工厂没有夜班',
      '增设夜班时未评审批处理窗口',
    ];
    return change('cause', {
      actions: added,
      workaround,
      knownError: await publishKnownError(past),
      causes: [
        { category: 'software', summary: '余额重算与夜班入库并发执行，且没有加锁。', whys, at, by: 'wu-tao' },
      ],
      statement: '夜间余额重算与夜班入库同时进行，导致余额漏算。重算已改为加锁执行，并纳入每日巡检。',
    });
  });
  const resolved = await on(42, async (at) => {
    for (const { no } of analysed?.actions ?? [])
      await store.improvements.update(scope, no, (old) => ({
        record: { ...old, state: 'done', closedAt: at, outcome: '已上线并验证' },
        action: 'changed',
      }));
    return change('resolve', { state: 'resolved', observation: { from: at, until: at + 30 * dayMs } });
  });
  if (resolved) await on(73, () => checkEffect({ store, now, consoleUrl: '' }, scope, resolved));
};
