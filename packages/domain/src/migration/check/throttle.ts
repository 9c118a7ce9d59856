/** Limits that the copy could not keep to, because nobody may see what they are about. */
import type { Plan } from '../plan/rules.ts';
import { error, unmeasured } from './find.ts';
import type { Finding, PlanFacts } from './rules.ts';

const sessions = '/throttle/maxActiveSessions';
const lag = '/throttle/maxLagMs';

const sessionFindings = ({ source }: Plan, { sourceSees }: PlanFacts): Finding[] => {
  if (source.kind === 'files')
    return [
      error(
        sessions,
        'unsupported',
        'files have no server that could be busy',
        'leave `maxActiveSessions` out',
      ),
    ];
  if (!sourceSees) return [unmeasured('whether the load of the source can be seen', 'sourceSees')];
  if (sourceSees.sessions) return [];
  const message = "the source's user may not see what other sessions do";
  return [error(sessions, 'rights', message, 'GRANT pg_read_all_stats to that user')];
};

const lagFindings = ({ source }: Plan, { seesLag, sourceSees }: PlanFacts): Finding[] => {
  const found: Finding[] = [];
  if (seesLag === undefined) found.push(unmeasured('whether the lag of standbys can be seen', 'seesLag'));
  if (seesLag === false) {
    const message = "the target's user may not see how far its standbys are behind";
    found.push(error(lag, 'rights', message, 'GRANT pg_read_all_stats to that user'));
  }
  if (source.kind === 'mysql' && sourceSees?.lag === false) {
    const message = "the source's user may not see whether it is a replica, and how far behind";
    const remedy = 'GRANT REPLICATION CLIENT ON *.* to that user; from MariaDB 10.5 on: SLAVE MONITOR';
    found.push(error(lag, 'rights', message, remedy));
  }
  return found;
};

export const throttleFindings = (plan: Plan, facts: PlanFacts): Finding[] => [
  ...(plan.throttle?.maxActiveSessions === undefined ? [] : sessionFindings(plan, facts)),
  ...(plan.throttle?.maxLagMs === undefined ? [] : lagFindings(plan, facts)),
];
