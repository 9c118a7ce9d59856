/** The ticket of a site that does not have the planned version. */

import type { Drift } from '@perennial/domain/fleet/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { DriftTicket } from '@perennial/store/ports';
import type { UseCaseDeps } from '../../deps.ts';
import { endSystemTicket } from '../../ticket/actions/end-system-ticket.ts';
import { openFinding } from '../../ticket/actions/finding.ts';

const words = ({
  site,
  product,
  installed,
  planned,
  state,
}: Drift): { title: string; description: string } => {
  const { version, on, plan } = planned;
  const [has, hasZh] = installed === undefined ? ['is not there', '未安装'] : [`is ${installed}`, installed];
  return {
    title: `${site} ${product} ${installed ?? '-'} ≠ ${version}（版本偏离计划 version drift）`,
    description: [
      `站点 ${site} 的 ${product} 当前为 ${hasZh}，按版本计划 ${plan} 自 ${on} 起应为 ${version}。`,
      state === 'ahead' ? '请更新版本计划，或说明为何提前安装。' : '请安排升级，或调整版本计划。',
      '',
      `At ${site} ${product} ${has}; since ${on} it should be ${version} by the version plan ${plan}.`,
      state === 'ahead'
        ? 'Bring the plan up to date, or say why it was installed ahead of it.'
        : 'Plan an upgrade, or change the plan.',
    ].join('\n'),
  };
};

const keyOf = ({ site, product, planned }: Drift): string => `drift/${site}/${product}/${planned.version}`;

/** Opens one ticket each time that a site deviates from its plan. */
export const openDriftTicket = async (
  deps: UseCaseDeps,
  scope: Scope,
  drift: Drift,
  time: number,
): Promise<string> => {
  const fingerprint = keyOf(drift);
  const { site, planned } = drift;
  const { name = site } = (await deps.store.registers.get(scope, 'sites', site)) ?? {};
  return openFinding(deps, scope, {
    key: `${fingerprint}/${time}`,
    fingerprint,
    site,
    run: planned.plan,
    ...words({ ...drift, site: name }),
  });
};

export const endDriftTicket = (deps: UseCaseDeps, scope: Scope, drift: DriftTicket): Promise<void> => {
  const { site, product, version, ticket, time } = drift;
  return endSystemTicket(deps, scope, ticket, {
    id: `drift-gone/${site}/${product}/${version}/${time}`,
    reason: `${site} ${product}: 已与版本计划一致 / as planned again`,
  });
};
