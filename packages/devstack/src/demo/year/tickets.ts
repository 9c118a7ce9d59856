/** Requests for each service that the desk's history lacks, and a recurring fault with its problem. */
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Case } from '../history/play.ts';
import { writeCase } from '../history/seed.ts';
import { demoRegisters } from '../registers.ts';
import type { Past, YearSeed } from './past.ts';

/** Opens it at 10:00 on a day of the contract. Undefined if it has not ended yet. */
export const pastTicket = (
  { store, scope, until, on }: Past,
  day: number,
  given: Pick<Case, 'title' | 'kind'> & Partial<Case>,
): Promise<TicketRecord | undefined> =>
  on(day, async (openedAt) => {
    const of: Case = {
      on: [day, '10:00'],
      site: 'acme-shanghai',
      module: 'inventory',
      urgent: ['user', 'normal'],
      answered: 35,
      solved: 20,
      rating: 5,
      ...given,
    };
    const history = {
      store,
      scope,
      registers: demoRegisters(''),
      now: Math.min(until, openedAt + 30 * dayMs),
    };
    return writeCase(history, { of, openedAt }, await store.tickets.nextNumber(scope.tenant));
  });

const requests: [day: number, kind: Case['kind'], title: string][] = [
  [12, 'compliance', '按新版 GMP 更新权限管理说明'],
  [19, 'report', '新增近效期库存周报'],
  [26, 'upgrade', '苏州仓库安装 8.3.0 维护版本'],
  [47, 'training', '仓库班组批次与效期扫描培训'],
  [61, 'migration', '苏州仓库历史批次数据迁入'],
  [68, 'advice', '多仓调拨流程咨询'],
  [75, 'improvement', '一季度服务回顾与改进建议'],
  [110, 'interface', 'LIMS 接口增加复检结果字段'],
  [138, 'upgrade', '上海工厂安装 8.4.2 维护版本'],
  [159, 'report', '供应商准时交付率报表增加物料类别'],
  [243, 'compliance', '更新数据保护说明'],
];

export const seedRequests: YearSeed = async (past) => {
  for (const [day, kind, title] of requests)
    await pastTicket(past, day, { type: 'request', kind, title, ...(kind === 'interface' && { work: 6 }) });
  for (const [day, title] of [
    [54, '调整冷链批次的拣货优先级'],
    [145, '质检放行增加二次复核'],
  ] as const)
    await pastTicket(past, day, { type: 'change', kind: 'configuration', title });
};
