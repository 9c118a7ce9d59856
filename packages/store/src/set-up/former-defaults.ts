/** Format 11: the schemas have the defaults of a new vendor, so older records get the values that they ran on. */
import { vendorOf } from '@perennial/domain/scope/rules';
import { settingsRow } from '@perennial/domain/vendor/schema';
import type { StoreContext } from '../core/context.ts';
import { settingsKey, settingsRegister } from '../vendor/row.ts';
import { replaceSettings } from '../vendor/settings.ts';

const formerSettings = {
  feeVisibleTo: 'everybody',
  subscribeContacts: true,
  mailEveryStep: true,
  portalCodes: false,
  confirmByMail: false,
  shortMenu: false,
  optionalReasons: false,
};

/** Their former defaults showed too much, so a value stays only if somebody chose it. */
const resetUnlessChosen = ['feeVisibleTo', 'subscribeContacts'] as const;

const keepSettings = (context: StoreContext, tenant: string): Promise<void> =>
  context.transact(async (session) => {
    const { registers, audit } = context.rows;
    const _id = settingsKey(tenant, 'settings');
    const stored = await registers.findOne({ _id }, { session });
    const old = settingsRow.parse({ ...formerSettings, ...Object(stored?.row) });
    await registers.updateOne(
      { _id },
      {
        $set: { row: { id: 'settings', ...old } },
        $setOnInsert: { tenant, register: settingsRegister, id: 'settings', rev: 0 },
      },
      { session, upsert: true },
    );
    // A change of any setting stored all of them, so only the audit log shows which ones were chosen.
    const stream = `${settingsRegister}/${tenant}`;
    const chosen = await audit.distinct('event.changes.path', { tenant, stream }, { session });
    const unchosen = resetUnlessChosen.filter((name) => !chosen.includes(`/${name}`));
    const next = settingsRow.parse({
      ...old,
      ...Object.fromEntries(unchosen.map((name) => [name, undefined])),
    });
    const scope = vendorOf({ tenant, requestId: 'set-up' });
    await replaceSettings(context, session, scope, { old, next, reason: 'Store format 11' });
  });

export const keepFormerDefaults = async (context: StoreContext): Promise<void> => {
  const { registers, ticketRules } = context.rows;
  for (const tenant of await registers.distinct('tenant')) await keepSettings(context, tenant);
  for (const [name, value] of Object.entries({ subject: 'ticket', wholeWords: false })) {
    const path = `ticket-rule.${name}`;
    await ticketRules.updateMany({ [path]: { $exists: false } }, { $set: { [path]: value } });
  }
};
