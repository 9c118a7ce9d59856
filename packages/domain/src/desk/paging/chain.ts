import { onCall } from '../../customers/register/on-call.ts';
import type { Group, Person, Rota } from '../../customers/register/schema.ts';

/** A longer chain would take hours to come back to the person on call. */
const maxPeople = 8;

type Staffing = {
  rotas: readonly Rota[];
  /** Those of the staff who can be paged, by id. */
  staff: ReadonlyMap<string, Person>;
  group?: Group | undefined;
  assignee?: string | undefined;
};

/** The one person whose turn follows that of the person on call. */
const following = (
  { people }: Rota,
  current: string | undefined,
  staff: Staffing['staff'],
): string | undefined => {
  const from = current === undefined ? 0 : people.indexOf(current) + 1;
  return [...people.slice(from), ...people.slice(0, from)].find((id) => id !== current && staff.has(id));
};

/**
 * Who is paged, in order: the person on call in each of the group's rotas, the next one in each, the assignee, the group's
 * lead and the lead's manager. Without a rota the group's members take its place; without a group, all leads do.
 */
export const pagingChain = ({ rotas: all, staff, group, assignee }: Staffing, at: number): string[] => {
  const own = all.filter(({ groups }) => group && groups?.includes(group.id));
  const general = all.filter(({ groups }) => !groups?.length);
  const rotas = [own, general, group ? [] : all].find((some) => some.length > 0) ?? [];
  const reachable = (ids: readonly (string | undefined)[]): string[] =>
    [...new Set(ids)].filter((id): id is string => id !== undefined && staff.has(id));
  const duty = reachable([
    ...rotas.map((rota) => onCall(rota, at)),
    ...rotas.map((rota) => following(rota, onCall(rota, at), staff)),
  ]);
  const first = duty.length > 0 ? [...duty, assignee] : [assignee, ...(group?.members ?? [])];
  const [lead] = reachable([group?.lead]);
  const leads = [...staff.values()].filter(({ roles }) => roles.includes('lead')).map(({ id }) => id);
  const last = lead === undefined ? leads : [lead, staff.get(lead)?.manager];
  return reachable([...reachable(first).slice(0, maxPeople - 2), ...last]).slice(0, maxPeople);
};
