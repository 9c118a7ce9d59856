/** What is done about the demo's faults: each quarterly report carries it until it is done. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Improvement } from '@perennial/domain/contracts/improvement/record';
import type { Post } from './tickets.ts';

const demoImprovements = (now: number): Partial<Improvement>[] => {
  const inDays = (days: number): string => new Date(now + days * dayMs).toISOString().slice(0, 10);
  return [
    {
      contract: 'acme-service',
      owner: 'li-wei',
      dueOn: inDays(14),
      what: '拣货策略变更前，在测试库回放一天的订单',
      because: '库存模块的故障最多',
    },
    {
      contract: 'acme-service',
      owner: 'chen-jie',
      dueOn: inDays(45),
      what: '为仓库班组安排一次批次与效期扫描培训',
    },
  ];
};

/** Posted again, they are the same actions. */
export const postImprovements = async (post: Post, now: number): Promise<void> => {
  for (const [i, body] of demoImprovements(now).entries())
    await post('lead', '/v1/improvements', body, `demo-improvement-${i + 1}`);
};
