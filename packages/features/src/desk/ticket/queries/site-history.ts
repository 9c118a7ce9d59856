import type { SiteChange } from '@perennial/domain/desk/ticket/context/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import type { HistoryQuery } from '@perennial/store/delivery/site/history';
import type { Store } from '../../../store.ts';

/** As long as an entry of the register can be. A ticket's change record may be longer. */
const maxLength = 2_000;

export const changeLine = ({ what }: SiteChange): string => oneLine(what, maxLength);

/** A site's changes, newest first and each on one line. The caller must check read access to the site. */
export const siteHistory = async (
  { tickets }: Pick<Store, 'tickets'>,
  { tenant }: Pick<Scope, 'tenant'>,
  site: string,
  query: HistoryQuery,
): Promise<SiteChange[]> => {
  const changes = await tickets.changesAt(tenant, site, query);
  return changes.map((change) => ({ ...change, what: changeLine(change) }));
};
