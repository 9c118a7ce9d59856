import type { PastEvent } from '@perennial/domain/delivery/upgrade/report/attempts';
import { revealedEvent } from '@perennial/domain/platform/audit/personal';
import type { StoreContext } from '../../core/context.ts';
import type { SiteOf } from './port.ts';

/** From the audit trail, oldest first. The caller must check read access to the site. */
export const readEvents =
  ({ rows }: StoreContext) =>
  async ({ tenant, upgrade, site }: SiteOf): Promise<PastEvent[]> => {
    const found = rows.audit.find({ tenant, stream: `site-upgrade/${upgrade}/${site}` });
    return (await found.sort({ seq: 1, _id: 1 }).toArray()).map(({ event, personal = [] }) => {
      const { action, changes, actor, at, reason } = revealedEvent(event, personal);
      const data = changes[0]?.new;
      return {
        kind: action.replace('site-upgrade.', ''),
        at: Date.parse(at),
        by: actor.id,
        data: data && typeof data === 'object' && !Array.isArray(data) ? data : {},
        ...(typeof reason === 'string' && { reason }),
      };
    });
  };
