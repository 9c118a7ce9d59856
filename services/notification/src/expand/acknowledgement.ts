/** What sets the acknowledgement of a new ticket apart from other notifications. */
import { outageToken } from '@perennial/channels/email/trace';
import type { Scope } from '@perennial/domain/scope/rules';
import { questionsForRequester, takesOutageConfirmation } from '@perennial/domain/ticket/outage';
import type { Store } from '@perennial/features/store';
import { type MasterKey, ringOf } from '@perennial/store/master-key/ring';
import type { NoticeRow } from '@perennial/store/ports';

/** A program's mail is not acknowledged, because the program might answer that. */
export const isUnanswered = async (
  { inbound }: Pick<Store, 'inbound'>,
  scope: Scope,
  { event, record }: NoticeRow,
): Promise<boolean> => {
  const first =
    event.kind === 'opened' && record.inbound ? await inbound.get(scope, record.inbound) : undefined;
  return first?.automatic !== undefined && !first.adoption;
};

export const outageLinkOf = (
  { master, consoleUrl }: { master?: MasterKey; consoleUrl: string },
  { tenant, event, record }: NoticeRow,
): string | undefined =>
  master &&
  (event.kind === 'opened' || event.kind === 'acknowledged') &&
  (takesOutageConfirmation(record) || questionsForRequester(record).length > 0)
    ? `${consoleUrl}/hooks/outage/${tenant}/${outageToken(ringOf(master).active, tenant, record.no)}`
    : undefined;
