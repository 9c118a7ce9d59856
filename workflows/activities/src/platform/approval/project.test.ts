import { anApproval } from '@perennial/testkit/flow/an-approval';
import { expect, test } from 'vitest';
import { projectApproval } from './project.ts';

test('a reviewer gets one mail if the first signature is an emergency approval', async () => {
  const qa = { id: 'qian', roles: ['qa'], locale: 'en', contacts: { email: 'qian@example.com' } };
  const actor = { id: 'lei', name: 'Lei', kind: 'person' };
  const sent = [];
  await projectApproval({
    registers: { people: async () => [{ ...qa, isActive: true }] },
    approvals: { flush: async ({ deliveries }) => sent.push(...deliveries) },
    origin: () => ({}),
    now: Date.now,
    consoleUrl: '',
  })({
    record: anApproval({ seq: 4, state: 'approved', breakGlass: { by: actor, reviewDueAt: 9 } }),
    events: ['signed', 'glass-broken', 'approved'].map((kind, i) => ({
      seq: i + 2,
      kind,
      at: 1,
      actor,
      data: {},
    })),
  });
  expect(sent).toMatchObject([{ recipient: 'qian', seq: 3 }]);
});
