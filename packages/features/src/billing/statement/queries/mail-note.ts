import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { vendorOf } from '@perennial/domain/scope/rules';
import { localTitle } from '@perennial/messages/format/name';
import type { Locale } from '@perennial/messages/translate';
import type { Store } from '../../../store.ts';
import { accountMessages } from '../messages.ts';
import { statementSubject } from '../model.ts';
import { payeeLines } from '../report/lines.ts';
import { payeeOf } from './payee.ts';

export type MailNoteSource = Pick<Store, 'payees' | 'contracts' | 'statements'>;

/** What a request to confirm a statement adds to the signed summary. Read for each mail, so a reminder has the current bank account. */
export const statementMailNote = async (
  store: MailNoteSource,
  { tenant, no, subject }: ApprovalRecord,
): Promise<((locale: Locale) => string) | undefined> => {
  if (subject.type !== statementSubject) return undefined;
  const scope = vendorOf({ tenant, requestId: no });
  const [payee, submitted] = await Promise.all([
    payeeOf(store, scope),
    store.statements.get(scope, subject.id),
  ]);
  const contract = submitted && (await store.contracts.get(scope, submitted.contract));
  return (locale) => {
    const t = accountMessages(locale);
    const title = contract && localTitle(contract, locale);
    return [
      ...(title ? [t('labelled', { label: t('contract'), text: title }), ''] : []),
      ...(payee ? [t('mail.payTo'), ...payeeLines(payee, locale), ''] : []),
      t('mail.pdf'),
    ].join('\n');
  };
};
