/** What the signers of a plan learn from its sites' surveys. */

import type { NamedList } from '@perennial/domain/delivery/site-survey/model';
import { isSurveyed } from '@perennial/domain/delivery/site-survey/plan';
import { gapLines, protectionLines } from '@perennial/domain/delivery/site-survey/text';
import type { PlanFinding } from '@perennial/domain/delivery/upgrade/check/facts';
import { warning } from '@perennial/domain/delivery/upgrade/check/find';
import { scriptedPlan } from '@perennial/domain/delivery/upgrade/manual/scripted';
import { isScriptless } from '@perennial/domain/delivery/upgrade/manual/scriptless';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { listFor } from '@perennial/features/prevention/product/queries/site-coverage';
import { type Message, msg, sentences } from '@perennial/messages/message';
import { inParallel } from '@perennial/service-kit/in-parallel';
import type { UpgradeDeps } from './deps.ts';

const sitesAtOnce = 5;

export const siteLists = async (
  store: UpgradeDeps['store'],
  scope: Scope,
  plan: UpgradePlan,
  ids: string[],
): Promise<NamedList[]> => {
  if (isScriptless(plan) || !isSurveyed(scriptedPlan(plan))) return [];
  const sites = await store.registers.getMany(scope, 'sites', ids);
  const lists = await inParallel([...sites.values()], sitesAtOnce, async (site) => {
    const survey = await store.siteSurveys.get(scope.tenant, site.id);
    return survey ? [{ site: site.name, list: (await listFor(store, survey, site, plan)).list }] : [];
  });
  return lists.flat();
};

export const listWarnings = ({ site, list }: NamedList): PlanFinding[] => {
  const warn = (code: string, lines: Message[], remedy: Message): PlanFinding[] =>
    lines.length > 0
      ? [warning('/select', code, msg('coverage.at', { site, finding: sentences(...lines) }), remedy)]
      : [];
  return [
    ...warn('uncovered', gapLines(list, 'customer'), msg('coverage.decide')),
    ...warn('protected', protectionLines(list), msg('coverage.check')),
  ];
};
