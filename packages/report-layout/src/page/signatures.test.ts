import { expect, test } from 'vitest';
import { signaturesSection, signedItemOf } from './signatures.ts';

test('an emergency approval is marked, with its pending review', () => {
  const approval = { policy: {}, breakGlass: {}, signatures: [{ by: { name: 'Lei' }, at: 1 }] };
  const section = signaturesSection([signedItemOf('Loss', approval)], { lang: 'en', at: String });
  expect(JSON.stringify(section)).toContain('Loss · Emergency approval, review pending');
});
