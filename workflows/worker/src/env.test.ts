import { expect, test } from 'vitest';
import { sealerAnchors } from './env.ts';

test('the worker seals only when configured to, and never without anchors', () => {
  expect(sealerAnchors('intake', '/anchors')).toBeUndefined();
  expect(sealerAnchors('worker', '/anchors')).toBe('/anchors');
  expect(() => sealerAnchors('worker', undefined)).toThrow('requires AUDIT_ANCHORS');
});
