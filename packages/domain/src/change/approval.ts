/** What is signed before a change is made: its content to the letter, and the sentence the signers agree to. */
import { createHash } from 'node:crypto';
import type { PolicyId } from '../approval/rules.ts';
import { canonicalize } from '../signature/canonicalize.ts';
import type { RecordRef, Statement } from '../signature/rules.ts';
import { type ChangeRecord, policyOfRisk } from './rules.ts';

/** The gate a change is approved at. */
export const changeGate = 'change';

export const changePolicyOf = ({ model, risk }: Pick<ChangeRecord, 'model' | 'risk'>): PolicyId =>
  model === undefined ? policyOfRisk[risk] : 'standard-change';

export const changeRef = (record: ChangeRecord): RecordRef => {
  const { tenant, no, kind, risk, title, reason, sites, modules, items, impact, evidence, rollbackPlan } =
    record;
  const { repeatable, model } = record;
  const content = {
    ...{ kind, risk, title, reason, sites, modules, items, impact, evidence, rollbackPlan },
    ...(repeatable ? { repeatable } : {}),
    ...(model === undefined ? {} : { model }),
  };
  const hash = createHash('sha256')
    .update(canonicalize({ tenant, no, ...content }))
    .digest('hex');
  return { type: 'change', id: no, version: 1, hash };
};

const repeats = ({ repeatable, model }: ChangeRecord): Statement => {
  if (repeatable)
    return {
      'zh-CN': '一年内可按相同方式重复实施，届时仅需一名主管签署。',
      'en': ' For a year it may be made again in the same way, signed by a lead alone.',
    };
  return model === undefined
    ? { 'zh-CN': '', 'en': '' }
    : {
        'zh-CN': `与已获批准的变更 ${model} 做法相同。`,
        'en': ` It is made as ${model} was, whose signers have agreed to that.`,
      };
};

export const changeStatement = (record: ChangeRecord): Statement => {
  const { no, title, sites, impact, rollbackPlan } = record;
  const more = repeats(record);
  return {
    'zh-CN': `本人同意对 ${sites.join('、')} 实施变更 ${no}：${title}。影响：${impact}。回退方案：${rollbackPlan}。${more['zh-CN']}`,
    'en': `I agree that change ${no} is made at ${sites.join(', ')}: ${title}. Impact: ${impact}. Way back: ${rollbackPlan}.${more.en}`,
  };
};
