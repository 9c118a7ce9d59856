/**
 * A customer's owner can confirm an agreement about money or service with a mailed code. Everything else, such as a
 * change to a production system or a regulated record, needs a signature.
 */
import type { ApprovalRecord, ApprovalSubject, Signed } from './rules.ts';

const commercialSubjects: readonly ApprovalSubject[] = [
  'amendment',
  'annualreview',
  'concession',
  // Work beyond an allowance, and a corrected quarterly report.
  'contract',
  'customization',
  'renewal',
  'statement',
];

export const isCommercial = ({ subject, policy }: Pick<ApprovalRecord, 'subject' | 'policy'>): boolean =>
  commercialSubjects.includes(subject.type) && policy.seats.some(({ role }) => role === 'customer-owner');

export const isConfirmable = (record: Pick<ApprovalRecord, 'subject' | 'policy'>): boolean =>
  record.policy.confirmable === true && isCommercial(record);

/** A mailed code fills only the owner's own seat of a confirmable approval. */
export const isStrongEnough = (
  record: ApprovalRecord,
  { authentication, role, purpose, onBehalfOf }: Signed,
): boolean =>
  authentication !== 'mailed-code' ||
  (isConfirmable(record) && role === 'customer-owner' && purpose === 'approve' && !onBehalfOf);

/** The mail with the code. `page` is the link at which it is entered. */
export type ConfirmationLetter = {
  kind: 'confirmationCode';
  name: string;
  code: string;
  minutes: number;
  verdict: Signed['verdict'];
  title: string;
  vendorName: string;
  page: string;
};
