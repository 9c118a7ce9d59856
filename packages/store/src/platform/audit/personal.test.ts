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

test('a credential typed into a probe’s header reaches neither the event nor the values beside it', () => {
  const headers = {
    'Authorization': 'Bearer tok3n',
    'X-Api-Key': 'tok3n',
    'X-Token': 'secret:ERP',
    'Accept': 'text/html',
  };
  const kept = [];
  const changes = [
    { path: '/probe', old: null, new: { how: 'http', headers } },
    { path: '/checks', old: [{ headers }], new: null },
    { path: '/probe/headers/Cookie', old: 'sid=tok3n', new: null },
  ].map((change) => sealChange(change, kept));
  expect(JSON.stringify([changes, kept])).not.toContain('tok3n');
  expect(changes[0].new.headers).toMatchObject({ 'X-Token': 'secret:ERP', 'Accept': 'text/html' });
});
