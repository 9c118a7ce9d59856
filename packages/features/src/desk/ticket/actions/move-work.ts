import type { AnyEnvelope } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { UseCaseDeps } from '../../../deps.ts';
import { envelopeOf } from './envelope.ts';
import { giveCommand } from './give-command.ts';

/** Gives the work log of a merged or refiled ticket to the one that goes on. Each entry counts once, however often this runs. */
export const moveWork = async (
  deps: Pick<UseCaseDeps, 'store' | 'command' | 'now'>,
  from: TicketRecord,
  to: TicketRecord,
  { actor, requestId }: Pick<AnyEnvelope, 'actor' | 'requestId'>,
): Promise<TicketRecord> => {
  let current = to;
  for (const [i, { source = `${from.no}/${i}`, ...entry }] of (from.work ?? []).entries()) {
    const head = { id: `work/${source}`, actor, receivedAt: deps.now(), requestId };
    current = await giveCommand(deps, current, envelopeOf('log-work', head, { ...entry, source }));
  }
  return current;
};
