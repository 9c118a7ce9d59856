/** Intake, paging and the dispatcher on one store, with the mail that they send and a way to answer it. */

import { draftOfMail } from '@perennial/features/desk/email/actions/draft';
import { receiveInbound } from '@perennial/features/desk/inbound/actions/receive';
import { openInbox } from '@perennial/features/desk/inbound/api/testing/inbox';
import { pageNext } from '@perennial/features/desk/paging/actions/step';
import { deliveryWriter } from '@perennial/features/desk/ticket/notices/expand';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import { expandOnce, sendOnce } from '../dispatch/dispatch.ts';
import { composeMail } from '../email/compose.ts';

const master = Buffer.alloc(32, 7);
const support = 'support@vendor.example';
const consoleUrl = 'https://desk.example';

export const openMailDesk = async () => {
  const box = await openInbox(() => ({ master }));
  const { store, clock, scopeOf } = box.world;
  const compose = composeMail({ store, master, replyTo: support, origins: [] });
  const outbox = [];
  const email = { deliver: async (message) => void outbox.push({ ...message, ...(await compose(message)) }) };
  const posts = [];
  const webhook = { deliver: async (message) => void posts.push(message) };
  const deps = { ...box.deps, master, consoleUrl, intakeUrl: '', channels: { email, webhook } };
  box.world.letters.write = deliveryWriter(() => deps, deps.logger);
  const send = async (draft, verified = true) => {
    clock.now += 1_000;
    const arrival = {
      tenant: 'north',
      own: [support],
      raw: Buffer.from(rawMail(draft)),
      receivedAt: clock.now,
    };
    const mail = await draftOfMail(deps, arrival);
    return receiveInbound(deps, 'north', { ...mail, from: { ...mail.from, verified } });
  };
  const paging = async (id, kind = 'ticket') =>
    (await store.pagings.list(scopeOf('lead'), { kind, id })).at(-1);
  return {
    ...box,
    master,
    dispatch: deps,
    posts,
    send,
    paging,
    page: async (id, kind) => pageNext(deps, await paging(id, kind)),
    /** What has been sent since the last call. */
    async mails() {
      await expandOnce(deps);
      let count = 1;
      while (count > 0) count = await sendOnce(deps);
      return outbox.splice(0);
    },
    answer: ({ to, subject, text, token }, words, headers = {}, verified = true) =>
      send(
        {
          from: to,
          subject: `回复：${subject}`,
          text: `${words}\n\n${text.replace(/^/gm, '> ')}`,
          headers: { 'In-Reply-To': `<a.${token}@vendor.example>`, ...headers },
        },
        verified,
      ),
    async hire(id) {
      await box.put('people', { id, name: id, contacts: { email: `${id}@vendor.example` } });
      const grant = {
        person: id,
        role: 'agent',
        from: clock.now,
        expiresAt: clock.now + 86_400_000,
        reason: 'test',
      };
      return store.identity.grants.grant(scopeOf('administrator'), grant);
    },
  };
};
