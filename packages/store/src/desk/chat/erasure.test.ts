import { termsOf } from '@perennial/domain/platform/erasure/terms';
import { recordTypes } from '@perennial/features/record-types';
import { expect, test } from 'vitest';
import { treatmentsOf } from '../../platform/erasure/treatments.ts';

const terms = termsOf({ names: ['王芳'], emails: ['wang@acme.example'], phones: [], handles: ['wm123'] });
const swept = (user: object, said = 'Hello') =>
  treatmentsOf(recordTypes).chatTurns.sweep(
    { turn: { user, said } },
    {
      person: 'wang-fang',
      actorIds: ['wang-fang'],
      terms,
      pseudonym: 'Erased 1',
      ownAddresses: terms,
      decide: () => 'text',
    },
  );

test('erasure deletes the person’s turns on every surface, and takes a ticked name out of other people’s', () => {
  for (const user of [
    { person: 'wang-fang' },
    { address: 'u1', email: 'Wang@acme.example' },
    { address: 'wm123' },
  ])
    expect(swept(user)).toBeUndefined();
  expect(swept({ address: 'u2' }, '王芳 said so').turn.said).toBe('Erased 1 said so');
});
