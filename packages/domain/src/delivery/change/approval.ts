/** What is signed before a change is made: its content to the letter, and the sentence the signers agree to. */

import { createHash } from 'node:crypto';
import { statementOf } from '@perennial/messages/billing/statement';
import { listText } from '@perennial/messages/format/name';
import { canonicalize } from '../../platform/signature/canonicalize.ts';
import type { RecordRef, Statement } from '../../platform/signature/rules.ts';
import type { ChangeRecord } from './rules.ts';

/** The gate a change is approved at. */
export const changeGate = 'change';

export const changeRef = (record: ChangeRecord): RecordRef => {
  const { tenant, no, kind, risk, title, reason, sites, modules, items, impact, evidence, rollbackPlan } =
    record;
  const { repeatable, model } = record;
  const content = {
    kind,
    risk,
    title,
    reason,
    sites,
    modules,
    items,
    impact,
    evidence,
    rollbackPlan,
    ...(repeatable ? { repeatable } : {}),
    ...(model === undefined ? {} : { model }),
  };
  const hash = createHash('sha256')
    .update(canonicalize({ tenant, no, ...content }))
    .digest('hex');
  return { type: 'change', id: no, version: 1, hash };
};

export const changeStatement = ({
  no,
  title,
  sites,
  impact,
  rollbackPlan,
  repeatable,
  model = '',
}: ChangeRecord): Statement => {
  const params = {
    no,
    title,
    impact,
    rollbackPlan,
    model,
    kind: repeatable ? 'repeatable' : model && 'repeat',
  };
  return statementOf((t, locale) => t('change', { ...params, sites: listText(sites, locale) }));
};
