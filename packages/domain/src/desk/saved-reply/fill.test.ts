import { expect, test } from 'vitest';
import { fillReply, unknownVariables } from './fill.ts';

const values = {
  requester: '$& {{agent}}',
  agent: 'Li Wei',
  ticket: 'T-1',
  title: '',
  customer: '',
  site: '',
  module: '',
};

test('values are inserted as they are, and unknown variables stay', () => {
  const text = '{{requester}}，{{ ticket }} {{constructor}}';
  expect(fillReply(text, values)).toBe('$& {{agent}}，T-1 {{constructor}}');
  expect(unknownVariables(text)).toEqual(['{{constructor}}']);
});
