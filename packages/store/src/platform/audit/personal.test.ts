import { expect, test } from 'vitest';
import { sealChange } from './personal.ts';

test("a ticket's links and tags are sealed, so that a customer's export names no other customer's ticket", () => {
  const changes = [
    { path: '/links', old: null, new: ['T-2001'] },
    { path: '/tags', old: ['bohai'], new: null },
    { path: '/events/2', old: null, new: { linked: 'T-2001', added: ['bohai'], removed: ['bohai'] } },
  ];
  expect(JSON.stringify(changes.map((change) => sealChange(change, [])))).not.toMatch(/T-2001|bohai/);
});
