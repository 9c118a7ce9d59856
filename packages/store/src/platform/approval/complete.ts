/** Adds what depends on the vendor to a new approval: its preset, the owner's method, and the parties' names. */

import { customerRow } from '@perennial/domain/customers/register/schema';
import { completeSummary } from '@perennial/domain/platform/approval/summary';
import type { SummaryText } from '@perennial/domain/platform/signature/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { signerMessages } from '@perennial/messages/platform/signers';
import type { Locale } from '@perennial/messages/translate';
import type { StoreContext } from '../../core/context.ts';
import { registerKey } from '../../customers/register/references.ts';
import { readSettings } from '../vendor/read-settings.ts';
import { vendorRepository } from '../vendor/repository.ts';
import { withConfirmation } from './confirmable.ts';
import type { ApprovalDraft } from './port.ts';
import { signerCheck } from './signers.ts';

const withPreset = async <Draft extends ApprovalDraft>(store: StoreContext, draft: Draft): Promise<Draft> => {
  if (!(await readSettings(store.rows, draft.tenant)).smallTeam) return draft;
  const check = await signerCheck(store)(draft.tenant, draft.customer);
  const { policy } = check(draft.policy, draft.author.id);
  if (!policy.preset) return draft;
  // The signature covers the statement, so it also proves which policy the signer accepted.
  const textIn = (locale: Locale): string =>
    `${draft.statement[locale]}\n${signerMessages(locale)('statement')}`;
  return { ...draft, policy, statement: { 'zh-CN': textIn('zh-CN'), 'en': textIn('en') } };
};

const partiesOf = async (
  store: StoreContext,
  { tenant, customer: customerId, author }: ApprovalDraft,
): Promise<Pick<SummaryText, 'requester' | 'customer'>> => {
  const [vendor, found, person] = await Promise.all([
    vendorRepository(store).get(tenant),
    store.rows.registers.findOne({ _id: registerKey(tenant, 'customers', customerId) }),
    store.rows.registers.findOne({ _id: registerKey(tenant, 'people', author.id) }),
  ]);
  const customer = found && oneLine(customerRow.parse(found.row).name);
  const company = person?.customer ? customer : vendor?.name;
  // Perennial and API keys ask on the vendor's behalf.
  const names = [company, person && author.name].filter(Boolean);
  return { requester: oneLine(names.join(' · ') || author.name), ...(customer && { customer }) };
};

/** Adapts a new approval to the vendor's preset, and names the parties in its summary. `request` does this itself. */
export const completeDraft =
  (store: StoreContext) =>
  async <Draft extends ApprovalDraft>(given: Draft): Promise<Draft> => {
    const draft = await withConfirmation(store, await withPreset(store, given));
    const { summary, policy } = draft;
    if (typeof summary !== 'object') return draft;
    return { ...draft, summary: completeSummary(summary, await partiesOf(store, draft), policy) };
  };
