import { fact, superseded } from '@perennial/feature-kit/gate/facts';
import { label } from '@perennial/messages/labels';
import type { Describe } from '../../../../gate.ts';

export const describeTicket: Describe = async (store, scope, { subject, gate, record }) => {
  const ticket = await store.tickets.get(scope, subject.id);
  if (!ticket) return undefined;
  const { level, description, fix, class: category } = ticket.record;
  if (gate === 'fix' && fix?.attempt !== record.version) return superseded;
  const instructions =
    fix?.rollback && ('step' in fix.rollback ? fix.rollback.step : fix.rollback.instructions);
  return (d, locale) => [
    ...fact(d('basis.level'), category ? `${level} · ${label(locale, 'category', category)}` : level),
    ...fact(d('basis.problem'), description),
    ...fact(d('basis.fix'), fix?.summary),
    ...fact(d('change.rollbackPlan'), fix && (instructions ?? d('basis.noRollback'))),
  ];
};
