/** Decides which ticket each firing alert belongs to. */
import type { AlertPriority } from '@perennial/domain/desk/alert/priority';
import type { Alert } from '@perennial/domain/desk/alert/schema';
import type { History } from './history.ts';

/** A storm is more new alerts than this in one request, or more recent ones of one name. */
const stormSize = { inRequest: 10, recent: 20 };

export type Placed = {
  alert: Alert;
  priority: AlertPriority;
  folded: boolean;
  /** The ticket of the alert's last episode. */
  previous: string | undefined;
};

type AlertPlan = {
  /** Episodes that have their ticket already. */
  known: { alert: Alert; no: string; isFiring: boolean }[];
  /** New episodes for tickets that are still being worked on. */
  add: Map<string, Placed[]>;
  /** One list for each new ticket. */
  open: Placed[][];
};

type Facts = {
  history: History;
  priorityOf: (alert: Alert) => AlertPriority;
  isUnresolved: (no: string) => Promise<boolean>;
};

export const planAlerts = async (
  alerts: readonly Alert[],
  { history, priorityOf, isUnresolved }: Facts,
): Promise<AlertPlan> => {
  const known: AlertPlan['known'] = [];
  const add: AlertPlan['add'] = new Map();
  const addTo = (no: string, placed: Placed): void => {
    add
      .set(no, add.get(no) ?? [])
      .get(no)
      ?.push(placed);
  };
  const fresh: Placed[] = [];
  for (const alert of alerts) {
    const episodes = history.of(alert);
    const same = episodes.find(({ startedAt }) => startedAt === alert.startedAt);
    const [last] = episodes;
    const placed = { alert, priority: priorityOf(alert), folded: last?.folded ?? false, previous: last?.no };
    if (same) known.push({ alert, no: same.no, isFiring: same.endedAt === undefined });
    else if (last && (await isUnresolved(last.no))) addTo(last.no, placed);
    else fresh.push({ ...placed, folded: false });
  }

  const byName = new Map(fresh.map(({ alert }) => [alert.name, history.recentLike(alert)]));
  const inGroup = known.flatMap(({ alert }) => history.of(alert)).filter(({ folded }) => folded);
  const related = [...inGroup, ...[...byName.values()].flat()];
  const stormTickets = new Map<string, string>();
  for (const { folded, priority, no } of related)
    if (folded && !stormTickets.has(priority) && (await isUnresolved(no))) stormTickets.set(priority, no);

  const isStorm = ({ name }: Alert): boolean =>
    fresh.length > stormSize.inRequest ||
    inGroup.length > 0 ||
    (byName.get(name)?.length ?? 0) >= stormSize.recent;
  const single = fresh.filter(({ alert }) => !isStorm(alert));
  const folded = fresh.filter(({ alert }) => isStorm(alert)).map((one) => ({ ...one, folded: true }));
  const open = single.map((one) => [one]);
  for (const [key, some] of Map.groupBy(folded, ({ priority }) => priority.key)) {
    const no = stormTickets.get(key);
    if (no === undefined) open.push(some);
    else for (const one of some) addTo(no, one);
  }
  return { known, add, open };
};
