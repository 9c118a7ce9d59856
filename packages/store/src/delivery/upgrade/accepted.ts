import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { memberOf } from '@perennial/domain/input/salvage';
import { revealedEvent } from '@perennial/domain/platform/audit/personal';
import type { StoreContext } from '../../core/context.ts';

/** An erased text is returned as an empty one. */
const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

/** The upgrade's record does not keep its acceptances; its audit events do. */
export const readAccepted =
  ({ rows }: StoreContext) =>
  async ({
    tenant,
    no,
  }: Pick<UpgradeRecord, 'tenant' | 'no'>): Promise<
    Record<'finding' | 'evidence' | 'by' | 'at' | 'reason', string>[]
  > => {
    const found = rows.audit.find({ tenant, 'stream': `upgrade/${no}`, 'event.action': 'upgrade.accepted' });
    return (await found.sort({ seq: 1, _id: 1 }).toArray()).map(({ event, personal = [] }) => {
      const { changes, actor, at, reason } = revealedEvent(event, personal);
      const data = changes[0]?.new;
      const [finding, evidence] = [textOf(memberOf(data, 'finding')), textOf(memberOf(data, 'evidence'))];
      return { finding, evidence, by: actor.id, at, reason: textOf(reason) };
    });
  };
