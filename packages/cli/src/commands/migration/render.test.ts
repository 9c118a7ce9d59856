import { expect, test } from 'vitest';
import { aMigration } from '../../testing/runs.ts';
import { migrationSheet } from './render.ts';

test.each([
  ['rehearsal', true],
  ['approval', true],
  ['load', false],
] as const)('in the phase %s, figures are labelled as a rehearsal’s: %s', (phase, isLabelled) => {
  const rehearsals = [{ number: 1, startedAt: '2026-01-05T12:00:00+08:00', rows: 5 }];
  const sheet = migrationSheet(aMigration({ phase, rehearsals }));
  expect(sheet.includes('These figures are from the rehearsal')).toBe(isLabelled);
});
