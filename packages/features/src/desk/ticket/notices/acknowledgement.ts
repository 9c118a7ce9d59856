/** What sets the acknowledgement of a new ticket apart from other notifications. */

import { outageToken } from '@perennial/channels/email/trace';
import type { Citation } from '@perennial/domain/desk/chat/rules';
import { questionsForRequester, takesOutageConfirmation } from '@perennial/domain/desk/ticket/outage';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { type MasterKey, ringOf } from '@perennial/store/platform/master-key/ring';
import type { Store } from '../../../store.ts';
import { asAnyCustomer, findAnswer } from '../../article/queries/find-answer.ts';
import type { Notice } from './table.ts';

const maxQuestion = 200;
const salutation =
  /^\s*(?:\S{0,8}?[，,：:\s]*(?:[你您]们?|[上下]午|早上)好|(?:hi|hello|dear)\b[^,\n]{0,30})[，,：:！!\s]+/i;

/** A program's mail is not acknowledged, because the program might answer that. */
export const isUnanswered = async (
  { inbound }: Pick<Store, 'inbound'>,
  scope: Scope,
  { event, record }: Notice,
): Promise<boolean> => {
  const first =
    event.kind === 'opened' && record.inbound ? await inbound.get(scope, record.inbound) : undefined;
  return first?.automatic !== undefined && !first.adoption;
};

export const outageLinkOf = (
  { master, consoleUrl }: { master?: MasterKey; consoleUrl: string },
  { event, record }: Notice,
): string | undefined =>
  master &&
  (event.kind === 'opened' || event.kind === 'acknowledged') &&
  (takesOutageConfirmation(record) || questionsForRequester(record).length > 0)
    ? `${consoleUrl}/hooks/outage/${record.tenant}/${outageToken(ringOf(master).active, record.tenant, record.no)}`
    : undefined;

/** The article that the chat would have quoted for the subject of a mailed ticket, or else for its first line. */
export const articleForReceipt = async (
  store: Pick<Store, 'search' | 'articles'>,
  scope: Scope,
  { channel, level, title, description }: TicketRecord,
): Promise<Citation | undefined> => {
  if (channel !== 'email' || level === 'P1') return undefined;
  const [firstLine = ''] = description.slice(0, maxQuestion).replace(salutation, '').trim().split('\n');
  const questions = new Set([title, firstLine]);
  const answers = await Promise.all(
    Array.from(questions, (question) => findAnswer(store, asAnyCustomer(scope), question, 1)),
  );
  return answers.flat().find(({ excerpt }) => excerpt !== undefined);
};
