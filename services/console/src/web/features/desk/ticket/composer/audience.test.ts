import { loadConsoleMessages } from '@perennial/messages/console';
import { expect, test } from 'vitest';
import { replyAudience } from './audience.ts';

const t = await loadConsoleMessages('en');
const name = 'Gao';

test.each([
  [[name], /^To Gao$/],
  [[name, ...'ABCDEF'], /^To Gao, A, B, C, D and 2 more$/],
  [[], /^Not sent to Gao.*address\.$/],
  [['li@acme.example'], /^Not sent to Gao.*To li@/],
])('the audience of a reply that %j get', (replyReaders, text) => {
  expect(replyAudience(t, { requester: { name }, replyReaders })).toMatch(text);
});
