import { nextWindow } from '@perennial/domain/delivery/freeze/windows';
import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { siteSchedule } from '@perennial/store/delivery/site/schedule';
import type { UseCaseDeps } from '../../../deps.ts';

/** A hold for a maintenance window ends with the site's next one. Without such a window, it pauses no clock. */
export const withAgreement = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  { site }: TicketRecord,
  hold: CommandBodies['hold'],
): Promise<CommandBodies['hold']> => {
  if (hold.on !== 'window') return hold;
  const schedule = await siteSchedule(store, scope, site);
  const window = schedule && nextWindow(schedule, now(), 1);
  return window ? { ...hold, until: window.to } : { ...hold, unagreed: true };
};
