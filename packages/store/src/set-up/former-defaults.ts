/** Format 11: the schemas have the defaults of a new vendor, so older records get the values that they ran on. */

import type { TicketRule } from '@perennial/domain/desk/ticket-rule/rules';
import { settingsRow } from '@perennial/domain/platform/vendor/schema';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../core/context.ts';
import { changesOf } from '../customers/register/changes-of.ts';
import { appendAudit } from '../platform/audit/append.ts';
import { entryOf } from '../platform/audit/entry.ts';
import { settingsKey, settingsRegister } from '../platform/vendor/row.ts';
import { replaceSettings } from '../platform/vendor/settings.ts';

const formerSettings = {
  mailEveryStep: true,
  portalCodes: false,
  confirmByMail: false,
  shortMenu: false,
  optionalReasons: false,
};

const formerMatching = { subject: 'ticket', wholeWords: false };

/** Their former defaults showed too much, so a value stays only if somebody chose it. */
const resetUnlessChosen = ['feeVisibleTo', 'subscribeContacts'] as const;

const reason = 'Store format 11';

const scopeOf = (tenant: string): Scope => vendorOf({ tenant, requestId: 'set-up' });

const keepSettings = (context: StoreContext, tenant: string): Promise<void> =>
  context.transact(async (session) => {
    const { registers, audit } = context.rows;
    const stored = await registers.findOne({ _id: settingsKey(tenant, 'settings') }, { session });
    const { id: _, ...old }: Record<string, unknown> = Object(stored?.row);
    const kept: Record<string, unknown> = { ...formerSettings, ...old };
    // A change of any setting stored all of them, so only the audit log shows which ones were chosen.
    const stream = `${settingsRegister}/${tenant}`;
    const chosen = await audit.distinct('event.changes.path', { tenant, stream }, { session });
    for (const name of resetUnlessChosen) if (!chosen.includes(`/${name}`)) delete kept[name];
    await replaceSettings(context, session, scopeOf(tenant), { old, next: settingsRow.parse(kept), reason });
  });

const keepMatching = ({ rows, transact, now }: StoreContext): Promise<void> =>
  transact(async (session) => {
    const type = 'ticket-rule';
    const lacking = { $or: Object.keys(formerMatching).map((name) => ({ [`${type}.${name}`]: null })) };
    for (const row of await rows.ticketRules.find(lacking, { session }).toArray()) {
      const old: TicketRule & { rev: number } = Object(row[type]);
      const rev = old.rev + 1;
      const record = { ...formerMatching, ...old, rev };
      await rows.ticketRules.updateOne({ _id: row._id }, { $set: { [type]: record } }, { session });
      const changes = changesOf({ ...old, rev }, record);
      const noted = { type, id: old.no, action: `${type}.changed`, at: now(), rev, record, changes, reason };
      await appendAudit(rows, session, [entryOf(scopeOf(row.tenant), noted)]);
    }
  });

export const keepFormerDefaults = async (context: StoreContext): Promise<void> => {
  for (const tenant of await context.rows.registers.distinct('tenant')) await keepSettings(context, tenant);
  await keepMatching(context);
};
