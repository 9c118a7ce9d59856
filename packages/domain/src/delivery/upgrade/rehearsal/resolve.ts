import { itemsOf, memberOf } from '../../../input/salvage.ts';
import { siteData } from '../../site-data/schema.ts';
import type { ScratchSettings } from './schema.ts';
import { scratchSteps } from './steps.ts';

type Unvalidated = { rehearsal?: unknown; select?: unknown; recipe?: object | undefined; data?: unknown };

/** Adds the steps of a scratch rehearsal to a plan, or the need for a waiver if its product cannot be isolated. A waiver is for the first site, unless it names one. */
export const resolveRehearsal = (plan: Unvalidated, settings: ScratchSettings | undefined): Unvalidated => {
  const { rehearsal, recipe } = plan;
  if (memberOf(rehearsal, 'waived') === true) {
    const [site] = itemsOf(memberOf(plan.select, 'sites'));
    return { ...plan, rehearsal: { site, ...Object(rehearsal) } };
  }
  if (!recipe || memberOf(rehearsal, 'scratch') !== true) return plan;
  const data = siteData.safeParse(plan.data).data;
  if (!settings || !data) return { ...plan, rehearsal: { ...Object(rehearsal), waived: true } };
  const start = memberOf(memberOf(recipe, 'stop'), 'undo');
  return {
    ...plan,
    recipe: { ...recipe, scratch: scratchSteps(data, settings, typeof start === 'string' ? start : '') },
  };
};
