/** What is signed when a fix is approved: its content, and the sentence the signer agrees to. */
import { statementOf } from '@perennial/messages/billing/statement';
import type { Statement } from '../../platform/signature/rules.ts';
import type { TicketRecord } from './record/rules.ts';

type Proposal = Pick<
  TicketRecord,
  'tenant' | 'no' | 'customer' | 'site' | 'module' | 'title' | 'class' | 'fix' | 'changeRecord'
>;

/** Hashed in RFC 8785 canonical form. A different attempt, fix or rollback plan needs new signatures. */
export const fixContent = ({
  tenant,
  no,
  customer,
  site,
  module,
  title,
  class: faultClass,
  fix,
  changeRecord,
}: Proposal) => ({
  tenant,
  ticket: no,
  customer,
  site,
  module,
  title,
  class: faultClass,
  attempt: fix?.attempt,
  summary: fix?.summary,
  rollback: fix?.rollback,
  proposedBy: fix?.proposedBy,
  changeRecord,
});

const maxTextLength = 500;
const cut = (text: string): string =>
  text.length > maxTextLength ? `${text.slice(0, maxTextLength - 1)}…` : text;

const rollbackOf = ({ fix }: Proposal): { kind: string; rollback: string } => {
  const rollback = fix?.rollback;
  if (!rollback) return { kind: 'none', rollback: '' };
  return 'step' in rollback
    ? { kind: 'step', rollback: rollback.step }
    : { kind: 'manual', rollback: cut(rollback.instructions) };
};

export const fixStatement = (ticket: Proposal): Statement => {
  const { no, title, site, module, fix } = ticket;
  const params = { no, title, site, module, what: cut(fix?.summary ?? ''), attempt: fix?.attempt ?? 0 };
  return statementOf((t) => t('fix', { ...params, ...rollbackOf(ticket) }));
};
