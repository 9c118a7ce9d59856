/** Reminds the owner of an overdue record every week, until it is closed or rescheduled. */
import {
  labelOf,
  type StandardRecord,
  type StandardType,
  textOf,
} from '@perennial/domain/platform/record/define';
import { needsReminder } from '@perennial/domain/platform/record/lifecycle';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { reminder as en } from '@perennial/messages/en/records/reminder';
import { defineMessages, type Locale } from '@perennial/messages/translate';
import { reminder as zhCN } from '@perennial/messages/zh-CN/records/reminder';
import { notify } from '@perennial/store/platform/notification/notify';
import { staffOrLeads } from '@perennial/store/platform/notification/recipients';
import { standardTypes } from '../../../record-types.ts';
import { standardRepository } from '../../../store.ts';
import type { ReminderDeps } from './deps.ts';

const messages = defineMessages(en, zhCN);

const reminderText = (
  type: StandardType,
  record: StandardRecord,
  locale: Locale,
): { subject: string; text: string } => {
  const t = messages(locale);
  const [title = '', due = '', owner = ''] = [type.title, type.reminder?.due, type.reminder?.owner].map(
    (field = '') => textOf(type, record, field, locale),
  );
  const id = record.no;
  const command = `perennial ${type.name} update ${id} --state ${type.closedStates[0]} --reason "..."`;
  return {
    subject: t('subject', { id, due, title }).slice(0, 200),
    text: t('body', { type: labelOf(type, locale, 'singular'), id, due, owner, title, command }),
  };
};

export const remindOfOverdueRecords = async ({ store, now }: ReminderDeps): Promise<void> => {
  for (const [collection, type] of standardTypes) {
    if (!type.reminder) continue;
    const records = standardRepository(store, collection);
    for (const record of await records.allOpen()) {
      if (!needsReminder(type, record, now())) continue;
      const { tenant, no, customer, rev } = record;
      const scope: Scope = { tenant, actor: systemActor, requestId: no };
      const deliveries = notify({
        id: `${type.name}/${tenant}/${no}/${rev}`,
        tenant,
        customer,
        event: 'reminder',
        about: no,
        now: now(),
        to: await staffOrLeads(store, scope, [textOf(type, record, type.reminder.owner, 'en')]),
        text: ({ locale }) => reminderText(type, record, locale),
      });
      await records.update(scope, no, (old) =>
        old.rev === rev
          ? { record: { ...old, remindedAt: now() }, action: 'reminded', deliveries }
          : undefined,
      );
    }
  }
};
