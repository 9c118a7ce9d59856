/** Whether each site has ended as it should, by what it says itself. */
import { isDeepStrictEqual } from 'node:util';
import type { Report } from '@perennial/scenarios/demo/report';
import { dbOf, withClient } from '@perennial/scenarios/erp/database';
import { stateOf } from '@perennial/scenarios/testing/look';
import { gates } from './cast.ts';
import { calledTwice } from './hold.ts';
import type { Played } from './kill.ts';
import type { Users } from './users.ts';

type State = Awaited<ReturnType<typeof stateOf>>;
/** Before anything was done there; and who books there. */
export type Watched = Played & { before: State; users?: Users };

const lostBookings = async ({ place, users }: Watched): Promise<string[]> => {
  if (!users) return [];
  const booked = await withClient(place.site.database, (client) =>
    dbOf(client).query('SELECT id FROM movement WHERE id = ANY($1::uuid[])', [users.confirmed]),
  );
  const lost = users.confirmed.length - booked.length;
  return [
    ...(lost === 0 ? [] : [`has lost ${lost} of ${users.confirmed.length} bookings`]),
    ...(users.refused() > 0 ? [] : ['has let users in all the time']),
  ];
};

/** Turned back without a reason of its own, or not turned back although it had one. */
const wrongEnd = ({ part }: Played, { state, rollback }: Report['reported'][number]): string[] => {
  const gate = gates[part.fault];
  const ended = `is ${state}${rollback ? ` because of ${rollback.reason}` : ''}`;
  if (gate !== undefined)
    return state === 'rolled-back' && rollback?.reason.startsWith(`${gate}: `)
      ? []
      : [`${ended}, not because of ${gate}`];
  if (state === 'done' && !rollback) return [];
  return part.victim !== 'nobody' && (state === 'done' || state === 'rolled-back')
    ? []
    : [`${ended}, and had no fault`];
};

/** Answers what is wrong, in words. */
export const judge = async ({ reported }: Report, sites: readonly Watched[]): Promise<string[]> => {
  const wrong = sites.map(async (site) => {
    const { place, part, before, users } = site;
    const one = reported.find((row) => row.site === place.id);
    if (!one) return [`${place.id} is not in the report`];
    const now = await stateOf(place);
    const isBack = users ? now.version === before.version : isDeepStrictEqual(now, before);
    const found = [
      ...wrongEnd(site, one),
      ...(one.rollback && one.rollback.verdict !== 'passed' ? ['was not proven to be as before'] : []),
      ...(one.state === 'rolled-back' && !isBack ? ['has other data than before'] : []),
      ...(one.state === 'done' && now.version !== one.version ? [`has the schema of ${now.version}`] : []),
      ...(await calledTwice(place)).map((line) => `has done twice: ${line}`),
      ...(await lostBookings(site)),
    ];
    const { order, command, point } = part.hold ?? {};
    const killed = part.hold ? ` (${order} ${command}, ${point}, ${part.victim})` : '';
    return found.map((what) => `${place.id}${killed} ${what}`);
  });
  return (await Promise.all(wrong)).flat();
};
