/** The test buttons of the WeCom channels. */

import { randomUUID } from 'node:crypto';
import { wecomApi } from '@perennial/channels/wecom/api';
import { sendByApp } from '@perennial/channels/wecom/app';
import type { OpenChannel } from '@perennial/domain/desk/channel/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { CodedError } from '@perennial/messages/coded-error';
import { mailMessages } from '@perennial/messages/mail';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import type { IntakeDeps } from '../../../api-deps.ts';

const apiOf = ({ webhookAllow, now }: IntakeDeps) => wecomApi(webhookAllow, now);

/** A token alone proves too little: WeCom checks the trusted IP address only on other calls. */
export const checkWecomApp = async (
  app: OpenChannel<'wecom-app'>,
  deps: IntakeDeps,
  scope: Scope,
): Promise<void> => {
  const query = { agentid: String(app.settings.agentId) };
  const { close } = await apiOf(deps).call(
    app,
    'agent/get',
    { query },
    z.object({ close: z.number().default(0) }),
  );
  if (close !== 0) throw new CodedError(msg('sender.wecom.disabled'));
  const tester = await deps.store.registers.get(scope, 'people', scope.actor.id);
  if (!tester?.contacts.wecom) return;
  const t = mailMessages(tester.locale);
  const key = randomUUID();
  await sendByApp(deps.store, apiOf(deps), app, {
    key,
    tenant: app.tenant,
    thread: key,
    to: tester.contacts.wecom,
    // WeCom drops a message whose text it has just delivered.
    subject: t('channelTest.subject', { code: key.slice(0, 8) }),
    text: t('channelTest.text', { name: app.name }),
  });
};

const accounts = z.object({ account_list: z.array(z.object({ open_kfid: z.string(), name: z.string() })) });

/** WeCom's admin pages do not show an account's `open_kfid`, so the error lists them. */
export const checkWecomKf = async (account: OpenChannel<'wecom-kf'>, deps: IntakeDeps): Promise<void> => {
  const { account_list } = await apiOf(deps).call(
    account,
    'kf/account/list',
    { body: { offset: 0, limit: 100 } },
    accounts,
  );
  const { openKfId } = account.settings;
  if (account_list.some(({ open_kfid }) => open_kfid === openKfId))
    return deps.store.wecomCallbacks.requestSync(account);
  const known = account_list.map(({ open_kfid, name }) => `${open_kfid} (${name})`).join(', ');
  throw new CodedError(msg('sender.wecom.noAccount', { id: openKfId, detail: known || '-' }));
};
