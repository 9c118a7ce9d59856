/** A site agent on Windows runs probes only. Discovering this during the window would stop the upgrade halfway. */

import { type Message, msg } from '@perennial/messages/message';
import { shorten } from '../../../text/rules.ts';
import { requiredScripts } from '../manual/scriptless.ts';
import type { ValidPlanFields } from '../plan/valid-fields.ts';
import { isBuiltInSave } from '../site/terms/rules.ts';
import type { KnownSite, PlanFinding } from './facts.ts';
import { error } from './find.ts';

/** What a plan or a product's upgrade needs a shell for. `sites` names the sites on Windows. */
export const refusedOnWindows = (plan: object, sites: string): { path: string; problem: Message }[] => {
  const all = requiredScripts(plan);
  const scripts = all.map(({ path }) => path);
  const [path] = scripts;
  return [
    ...(all.some(({ text }) => isBuiltInSave(text))
      ? [{ path: '/data', problem: msg('site.windowsBackups', { sites }) }]
      : []),
    ...(path
      ? [{ path, problem: msg('site.windowsPlan', { sites, scripts: shorten(scripts.join(', '), 300) }) }]
      : []),
  ];
};

export const windowsFindings = (plan: ValidPlanFields, sites: readonly KnownSite[]): PlanFinding[] => {
  const ids = sites.filter(({ isWindows }) => isWindows).map(({ id }) => id);
  if (ids.length === 0) return [];
  return refusedOnWindows(plan, shorten(ids.join(', '), 200)).map(({ path, problem }) =>
    error(path, 'platform', problem, msg('site.windowsRemedy')),
  );
};
