import { randomUUID } from 'node:crypto';
import type { Client } from '@perennial/client/client';
import { totpCode } from '@perennial/devstack/demo/login';
import { operatorScope } from '../../vendor/with-store.ts';
import { type Check, isRecent, outcomeOf, readUntil } from '../context.ts';
import { addKey, addPerson, customer, prepareSignature, reason, submitSignature } from '../scratch.ts';

export const checkSignatures: Check<'signatures'> = async (context, observe) => {
  const author = await addPerson(context, 'project-manager');
  const manager = await addPerson(context, 'project-manager');
  const owner = await addPerson(context, 'customer-owner');
  const { no } = await author.api.post('/v1/approvals', {
    idempotencyKey: randomUUID(),
    body: {
      subject: { type: 'document', id: 'qualification' },
      gate: 'test',
      policy: 'document',
      customer,
      title: 'Qualification test',
      statement: { 'zh-CN': '本签名仅用于测试。', 'en': 'This signature is a test.' },
      record: { type: 'document', id: 'qualification', version: 1, hash: '1'.repeat(64) },
    },
  });
  const params = { no };
  const read = () => author.api.get('/v1/approvals/{no}', { params });
  const challenge = (api: Client, role?: 'customer-owner'): Promise<string> =>
    outcomeOf(api.post('/v1/approvals/{no}/challenge', { params, body: { role } }));
  // Nothing can be signed until the approval's workflow has started.
  await readUntil(
    context,
    async () => (await context.store.approvals.get(operatorScope(context.tenant), no))?.workflow.runId,
  );
  observe('byAuthor', await challenge(author.api));
  observe('byKey', await challenge((await addKey(context, 'project-manager')).api));
  observe('wrongRole', await challenge(manager.api, 'customer-owner'));

  const since = Date.now();
  const correct = await prepareSignature(manager, no);
  const attempt = (change: Partial<typeof correct>): Promise<string> =>
    outcomeOf(submitSignature(manager, no, { ...correct, ...change }));
  observe('wrongPassword', await attempt({ password: `${manager.password}-wrong` }));
  observe('wrongCode', await attempt({ totp: totpCode(manager.totpSecret, 0) }));
  await submitSignature(manager, no, correct);
  const {
    state,
    signatures: [signature],
  } = await readUntil(context, read, ({ signatures }) => signatures.length > 0);
  if (!signature) return observe('shown', false);
  observe('first', state, no);
  const { by, at, meaning } = signature;
  observe(
    'shown',
    by.name === manager.name && isRecent(at, since) && meaning === correct.meaning,
    `${by.name}, ${at}, ${meaning}`,
  );
  observe('replayed', await attempt({}));

  const body = { record: { version: 2, hash: '2'.repeat(64) }, reason };
  const edited = await author.api.post('/v1/approvals/{no}/edited', {
    params,
    body,
    idempotencyKey: randomUUID(),
  });
  observe('voided', edited.signatures[0]?.void?.why === 'record-changed');
  for (const signer of [manager, owner])
    await submitSignature(signer, no, await prepareSignature(signer, no));
  observe('complete', (await readUntil(context, read, ({ closed }) => closed)).state);
};
