import type { Site } from '../register/schema.ts';
import { canonicalText } from '../signature/canonicalize.ts';
import type { CheckSet, CheckSetContent, SiteCheck } from './rules.ts';
import { checkSetContent } from './schema.ts';

/** Nothing runs on a customer's machine without their signature: no script, and nothing at all through an agent. */
export const needsSignature = (
  site: Pick<Site, 'checkAgent'>,
  { probe }: Pick<SiteCheck, 'probe'>,
): boolean => site.checkAgent !== undefined || probe.how === 'command';

export const contentOf = ({ text }: Pick<CheckSet, 'text'>): CheckSetContent =>
  checkSetContent.parse(JSON.parse(text));

/** Whether the set has this check with exactly this probe. */
export const isInSet = (
  { checks }: CheckSetContent,
  { id, probe }: Pick<SiteCheck, 'id' | 'probe'>,
): boolean => checks.some((one) => one.id === id && canonicalText(one.probe) === canonicalText(probe));
