/** What sets the acknowledgement of a new ticket apart from other notifications. */

import { outageToken } from '@perennial/channels/email/trace';
import type { Scope } from '@perennial/domain/scope/rules';
import { questionsForRequester, takesOutageConfirmation } from '@perennial/domain/ticket/outage';
import { type MasterKey, ringOf } from '@perennial/store/master-key/ring';
import type { Store } from '../../store.ts';
import type { Notice } from './table.ts';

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
