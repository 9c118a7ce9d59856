/** The ticket of a site that does not have the planned version. */

import type { Drift } from '@perennial/domain/delivery/fleet/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Locale } from '@perennial/messages/translate';
import type { DriftTicket } from '@perennial/store/delivery/drift/port';
import type { UseCaseDeps } from '../../../deps.ts';
import { endSystemTicket } from '../../../desk/ticket/actions/end-system-ticket.ts';
import { type FindingTexts, openFinding } from '../../../desk/ticket/actions/finding.ts';

const words = ({ site, product, installed, planned, state }: Drift): Record<Locale, FindingTexts> => {
  const { version, on, plan } = planned;
  const subject = `${site} ${product} ${installed ?? '-'} ≠ ${version}`;
  const isAhead = state === 'ahead';
  return {
    'zh-CN': {
      title: `${subject}（版本偏离计划）`,
      description: [
        `站点 ${site} 的 ${product} 当前为 ${installed ?? '未安装'}，按版本计划 ${plan} 自 ${on} 起应为 ${version}。`,
        isAhead ? '请更新版本计划，或说明为何提前安装。' : '请安排升级，或调整版本计划。',
      ].join('\n'),
    },
    'en': {
      title: `${subject} (version drift)`,
      description: [
        `At ${site}, ${product} is ${installed ?? 'not installed'}. By version plan ${plan}, it should be ${version} since ${on}.`,
        isAhead
          ? 'Update the plan, or say why it was installed early.'
          : 'Plan an upgrade, or change the plan.',
      ].join('\n'),
    },
  };
};

const driftId = ({ site, product, planned }: Drift): string => `drift/${site}/${product}/${planned.version}`;

/** Opens one ticket each time that a site deviates from its plan. */
export const openDriftTicket = async (
  deps: UseCaseDeps,
  scope: Scope,
  drift: Drift,
  time: number,
): Promise<string> => {
  const fingerprint = driftId(drift);
  const { site, planned } = drift;
  const { name = site } = (await deps.store.registers.get(scope, 'sites', site)) ?? {};
  return openFinding(deps, scope, {
    key: `${fingerprint}/${time}`,
    fingerprint,
    site,
    run: planned.plan,
    texts: (locale) => words({ ...drift, site: name })[locale],
  });
};

export const endDriftTicket = (deps: UseCaseDeps, scope: Scope, drift: DriftTicket): Promise<void> => {
  const { site, product, version, ticket, time } = drift;
  return endSystemTicket(deps, scope, ticket, {
    id: `drift-gone/${site}/${product}/${version}/${time}`,
    reason: `${site} ${product}: 已与版本计划一致 / as planned again`,
  });
};
