import type { Site } from '../../customers/register/schema.ts';
import { canonicalText } from '../../platform/signature/canonicalize.ts';
import type { AnyProbe, CheckSet, CheckSetContent, SiteCheck } from './rules.ts';
import { checkSetContent } from './schema.ts';

/** Nothing runs on a customer's machine without their signature: no script, no collector, and nothing at all through an agent. */
export const needsSignature = (site: Pick<Site, 'checkAgent'>, { probe }: { probe: AnyProbe }): boolean =>
  site.checkAgent !== undefined || probe.how === 'command' || probe.how === 'collector';

export const contentOf = ({ text }: Pick<CheckSet, 'text'>): CheckSetContent =>
  checkSetContent.parse(JSON.parse(text));

export const checksIn = ({ checks, collectors = [] }: CheckSetContent): SiteCheck<AnyProbe>[] => [
  ...checks,
  ...collectors,
];

/** Whether the set has this check with exactly this probe. */
export const isInSet = (
  content: CheckSetContent,
  { id, probe }: Pick<SiteCheck<AnyProbe>, 'id' | 'probe'>,
): boolean =>
  checksIn(content).some((one) => one.id === id && canonicalText(one.probe) === canonicalText(probe));
