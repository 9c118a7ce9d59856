import { Temporal } from 'temporal-polyfill';
import type { Rota } from './schema.ts';

/**
 * Who is on call at `at`: an override or a kept shift wins; otherwise the people take turns of `everyDays` days, handing over at the
 * wall time `handover` of the rota's time zone. Undefined before the rota starts.
 */
export const onCall = (rota: Rota, at: number): string | undefined => {
  const swapped = [...rota.swaps, ...(rota.keptShifts ?? [])].find(
    (s) => Date.parse(s.from) <= at && at < Date.parse(s.to),
  );
  if (swapped) return swapped.person;
  const local = Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(rota.timeZone);
  const handedOver =
    Temporal.PlainTime.compare(local.toPlainTime(), Temporal.PlainTime.from(rota.handover)) >= 0;
  const day = handedOver ? local.toPlainDate() : local.toPlainDate().subtract({ days: 1 });
  const days = Temporal.PlainDate.from(rota.startsOn).until(day, { largestUnit: 'days' }).days;
  const turn = Math.floor(days / rota.everyDays) + (rota.offset ?? 0);
  return days < 0 ? undefined : rota.people[turn % rota.people.length];
};
