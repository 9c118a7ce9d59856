import { loadConsoleMessages } from '@perennial/messages/console';
import { expect, test } from 'vitest';
import { replyAudience } from './audience.ts';

const t = await loadConsoleMessages('en');
const name = 'Gao';

test.each([
  [{ requester: { name, email: 'gao@acme.example' } }, /^To Gao$/],
  [{ requester: { name }, replyChannel: 'wecom-kf' }, /^To Gao$/],
  [{ requester: { name, phone: '138' } }, /^Not sent to Gao.*contacts\./],
  [{ requester: { name }, cc: ['li@acme.example'] }, /^Not sent to Gao.*1 in CC/],
])('the audience of a reply on %j', (ticket, text) => {
  expect(replyAudience(t, ticket)).toMatch(text);
});
