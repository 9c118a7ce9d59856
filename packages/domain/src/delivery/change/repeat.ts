/** Standard changes: what was signed for once, with its repeats, is made again in the same way. */

import { msg } from '@perennial/messages/message';
import type { FieldFault } from '../../errors.ts';
import type { ChangeContent, ChangeRecord } from './rules.ts';

const year = 365 * 86_400_000;

const hasFailed = ({ state, effectiveness }: Pick<ChangeRecord, 'state' | 'effectiveness'>): boolean =>
  state === 'rolled-back' || effectiveness?.result === 'not-effective';

/** Why a change is no model now; undefined where it is one. `repeats`: the changes made after it. */
export const refusalOfModel = (
  model: ChangeRecord,
  repeats: readonly ChangeRecord[],
  now: number,
): Omit<FieldFault, 'path'> | undefined => {
  const { no, repeatable, state, endedAt = now } = model;
  if (model.model !== undefined)
    return { code: 'model.isRepeat', ...msg('change.repeatOriginal', { model: model.model }) };
  if (!repeatable)
    return {
      code: 'model.notAgreed',
      ...msg('change.notRepeatable', { no }),
    };
  const failed = [model, ...repeats].find(hasFailed);
  if (failed)
    return {
      code: 'model.failed',
      ...msg('change.modelFailed', { no: failed.no }),
    };
  if (state !== 'closed') return { code: 'model.open', ...msg('change.modelOpen', { no, state }) };
  return now - endedAt > year ? { code: 'model.old', ...msg('change.modelExpired', { no }) } : undefined;
};

export type RepeatOf = Pick<ChangeContent, 'reason' | 'evidence' | 'source'> & {
  /** Default: those of the model. */
  sites?: readonly string[];
};

/** What is signed for is copied, never written anew. */
export const repeatOf = (
  model: ChangeRecord,
  { reason, evidence, source, sites }: RepeatOf,
): ChangeContent => {
  const { customer, kind, title, modules, items, impact, rollbackPlan } = model;
  return {
    ...(customer === undefined ? {} : { customer }),
    kind,
    risk: 'standard',
    title,
    modules,
    items,
    impact,
    rollbackPlan,
    reason,
    evidence,
    sites: model.sites.filter((site) => sites === undefined || sites.includes(site)),
    model: model.no,
    ...(source ? { source } : {}),
  };
};
