import type { ContractDraft } from '@perennial/domain/contracts/contract/rules';
import type { Corrects } from '@perennial/domain/customers/correction/rules';
import { DomainError, invalidField, notFound } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Scope } from '@perennial/domain/scope/rules';
import { addDays, dateAt } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Store } from '../../../store.ts';
import { lossOf } from '../../renewal/queries/loss.ts';
import { isAgreed, latestRenewal } from '../../renewal/queries/next.ts';
import { draftContract } from '../rules/renewal.ts';
import {
  type AnnualReport,
  type AnnualReview,
  offeredOptions,
  type ReviewInput,
  reviewLimits,
} from '../rules.ts';

/** The contract version that a renewal starts from, as its author wrote it. */
export const sourceOf = async (
  { contracts }: Store,
  scope: Scope,
  { contract: { id, version: reviewed }, renewal }: AnnualReport,
): Promise<ContractDraft> => {
  const version = renewal.version ?? reviewed;
  const [draft, stored] = await Promise.all([
    contracts.draft(scope, id, version),
    contracts.get(scope, id, version),
  ]);
  if (!stored) throw notFound(msg('contract.notFound', { contract: id }));
  const { version: _, ...contract } = stored;
  return draft ?? contract;
};

/** Nobody is offered an option whose contract could not be applied. */
const checkOptions = (source: ContractDraft, report: AnnualReport): void => {
  for (const [i, option] of report.renewal.options.entries()) {
    const [fault] = draftContract(source, report, option).errors;
    if (fault)
      throw invalidField(
        i === 0 ? '/year' : `/options/${i - 1}`,
        'invalidContract',
        msg('annualReview.badOption', { option: i + 1, path: fault.path, cause: fault.message }),
      );
  }
};

const checkOwners = async ({ registers }: Store, scope: Scope, { plan }: ReviewInput): Promise<void> => {
  const people = await registers.getMany(
    scope,
    'people',
    plan.map(({ owner }) => owner),
  );
  const i = plan.findIndex(({ owner }) => !people.has(owner));
  if (plan[i])
    throw invalidField(
      `/plan/${i}/owner`,
      'unknown',
      msg('annualReview.unknownOwner', { person: plan[i].owner }),
    );
};

/** A renewal from the contract's page, or the loss of the customer, takes precedence. */
const hasOffer = async (
  store: Store,
  scope: Scope,
  { contract, renewal }: AnnualReport,
): Promise<boolean> => {
  const last = await latestRenewal(store, scope, contract.id);
  if (last && last.to >= renewal.from && (last.state === 'pending' || isAgreed(last))) return false;
  return offeredOptions(renewal.options).length > 0 && !(await lossOf(store, scope, contract.customer));
};

/** Freezes a year's report. Its job then asks for the signatures. The same input again returns the open review. */
export const submitReview = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  year: string,
  input: ReviewInput,
  corrects?: Corrects,
): Promise<AnnualReview> => {
  await checkOwners(store, scope, input);
  const report = await store.annualReports.compose(scope, year, input);
  if (!report) throw notFound(msg('record.notFound', { id: year }));
  const { id: contract, customer, timeZone } = report.contract;
  const earliest = addDays(report.year.to, -reviewLimits.daysAhead);
  if (dateAt(timeZone, now()) < earliest)
    throw new DomainError('report.early', msg('annualReview.early', { year, date: earliest }));
  checkOptions(await sourceOf(store, scope, report), report);
  const text = canonicalText({ ...report, corrects });
  const review = await store.annualReviews.create(
    scope,
    {
      customer,
      year,
      contract,
      input,
      text,
      hash: textHash(text),
      state: 'awaitingSignature',
      signers: [],
      ...(!(await hasOffer(store, scope, report)) && { hasNoOffer: true }),
      openedAt: now(),
    },
    'submitted',
  );
  if (review.state === 'awaitingSignature' && canonicalText(review.input) === canonicalText(input))
    return review;
  throw new DomainError('record.illegalTransition', msg('annualReview.pending', { no: review.no }));
};
