/** Reports throttle limits that cannot be enforced because their metric is unavailable. */

import { msg } from '@perennial/messages/message';
import type { Plan } from '../plan/rules.ts';
import { isFileSource } from '../plan/source-kind.ts';
import { error, unmeasured } from './find.ts';
import type { Finding, PlanFacts } from './rules.ts';

const sessions = '/throttle/maxActiveSessions';
const lag = '/throttle/maxLagMs';

const sessionFindings = ({ source }: Plan, { sourceSees }: PlanFacts): Finding[] => {
  if (isFileSource(source))
    return [
      error(
        sessions,
        'unsupported',
        msg('throttle.files'),
        msg('remedy.remove', { field: 'maxActiveSessions' }),
      ),
    ];
  if (!sourceSees) return [unmeasured(msg('unchecked.sourceLoad'), 'sourceSees')];
  if (sourceSees.sessions) return [];
  const message = msg('rights.sessions');
  return [error(sessions, 'rights', message, msg('remedy.readStats'))];
};

const lagFindings = ({ source }: Plan, { seesLag, sourceSees }: PlanFacts): Finding[] => {
  const found: Finding[] = [];
  if (seesLag === undefined) found.push(unmeasured(msg('unchecked.lag'), 'seesLag'));
  if (seesLag === false) {
    const message = msg('rights.standbyLag');
    found.push(error(lag, 'rights', message, msg('remedy.readStats')));
  }
  if (source.kind === 'mysql' && sourceSees?.lag === false) {
    const message = msg('rights.replicaLag');
    const remedy = msg('remedy.replicationClient');
    found.push(error(lag, 'rights', message, remedy));
  }
  return found;
};

export const throttleFindings = (plan: Plan, facts: PlanFacts): Finding[] => [
  ...(plan.throttle?.maxActiveSessions === undefined ? [] : sessionFindings(plan, facts)),
  ...(plan.throttle?.maxLagMs === undefined ? [] : lagFindings(plan, facts)),
];
