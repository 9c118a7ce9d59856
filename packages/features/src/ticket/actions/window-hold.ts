import type { Scope } from '@perennial/domain/scope/rules';
import type { CommandBodies } from '@perennial/domain/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import type { UseCaseDeps } from '../../deps.ts';

/** Marks a hold for a maintenance window at a site that has no weekly window, and no extra one that is still to end. */
export const withAgreement = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  { site }: TicketRecord,
  hold: CommandBodies['hold'],
): Promise<CommandBodies['hold']> => {
  if (hold.on !== 'window') return hold;
  const { weekly = [], extra = [] } = (await store.registers.get(scope, 'sites', site))?.maintenance ?? {};
  const isAgreed = weekly.length > 0 || extra.some(({ to }) => Date.parse(to) > now());
  return isAgreed ? hold : { ...hold, unagreed: true };
};
