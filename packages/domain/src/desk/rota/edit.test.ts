import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { onCall } from '../../customers/register/on-call.ts';
import { rotaRow } from '../../customers/register/schema.ts';
import { editedRota, shiftChanges } from './edit.ts';
import { handedOver, shiftsAhead } from './hand-over.ts';
import { shiftsOf } from './shifts.ts';

const day = 86_400_000;
const rota = rotaRow.parse({ id: 'r', name: 'R', people: [...'abc'], startsOn: '2026-01-05' });
/** In the 47th week. */
const now = Date.parse('2026-11-25T12:00:00+08:00');
const handover = Date.parse('2026-11-30T09:00:00+08:00');

test.each([
  [{ people: [...'abcd'] }, 'bcdab'],
  [{ people: [...'ac'] }, 'bcaca'],
  [{ people: [...'cba'] }, 'bacba'],
  [{ people: [...'xy'] }, 'bxyxy'],
  [{ handover: '10:00' }, 'bcabc'],
  [{ timeZone: 'Asia/Tokyo' }, 'bcabc'],
  [{ everyDays: 1 }, 'bcabc'],
  [{ startsOn: '2026-11-30' }, 'babca'],
])('after %j the order is %s', (edit, order) => {
  const shifts = shiftsOf(editedRota(rota, { ...rota, ...edit }, now), now, now + 35 * day).slice(0, 5);
  expect([shifts.map(({ person }) => person).join(''), shifts[0].to]).toEqual([order, handover]);
});

test('no series of edits changes the running shift or the last month, and a repeated edit changes nothing', async () => {
  const edit = fc.record({
    people: fc.array(fc.constantFrom(...'abcde'), { minLength: 1, maxLength: 5 }),
    everyDays: fc.integer({ min: 2, max: 20 }),
    handover: fc.constantFrom('00:00', '09:00', '18:30'),
    timeZone: fc.constantFrom('Asia/Shanghai', 'Europe/Berlin'),
  });
  await fc.assert(
    fc.property(fc.array(edit, { minLength: 1, maxLength: 3 }), (edits) => {
      const edited = edits.reduce(
        (old, one, i) => rotaRow.parse(editedRota(old, { ...rota, ...one }, now + i * day)),
        rota,
      );
      for (let at = handover - 1; at > now - 28 * day; at -= 3.5 * day)
        expect(onCall(edited, at)).toBe(onCall(rota, at));
      expect(shiftChanges(rota, edited, now).filter(({ from }) => Date.parse(from) < handover)).toEqual([]);
      expect(editedRota(edited, { ...rota, ...edits.at(-1) }, now + 20 * day)).toEqual(edited);
    }),
    { numRuns: 20 },
  );
});

test('a successor takes the running shift from now on, and every later turn and override', () => {
  const swaps = [{ person: 'b', from: '2026-12-01T00:00:00Z', to: '2026-12-02T00:00:00Z' }];
  const old = { ...rota, swaps };
  const after = editedRota(old, handedOver(old, 'b', 'x', now), now);
  expect([now - 1, now, handover, Date.parse(swaps[0].from)].map((at) => onCall(after, at))).toEqual([
    ...'bxcx',
  ]);
  expect(shiftsAhead(after, 'b', now)).toEqual([]);
});
