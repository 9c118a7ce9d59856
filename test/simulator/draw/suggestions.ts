/** Whether a record, as it is listed, looks as if a route applied to it. */
import { isObject, type Json, type JsonObject, stringsIn, textAt } from '../json.ts';
import { day } from '../times.ts';
import type { Person } from '../world/model.ts';

type Test = (item: JsonObject, person: Person) => boolean;

export const endedStates = [
  'closed',
  'cancelled',
  'aborted',
  'rolled-back',
  'withdrawn',
  'expired',
  'rejected',
];

export const isFilled = (list: Json | undefined): boolean => Array.isArray(list) && list.length > 0;

const mentions = (value: Json | undefined, { id }: Person): boolean =>
  stringsIn(value).some(({ text }) => text === id);

const inState =
  (...states: string[]): Test =>
  ({ state }) =>
    states.includes(`${state}`);

const waitsInTriage = ({ triage }: JsonObject): boolean => isObject(triage) && !triage.handled;

/** By a pattern of the route. The first that matches applies. */
const tests: [RegExp, Test][] = [
  [/\/reactivate$/, ({ status }) => status === 'deactivated'],
  [/\/people\/\{id\}\/(reset|confirm)$/, ({ status }) => status === 'active'],
  [/\/erase\/confirm$/, ({ state, asked }, person) => state === 'asked' && !mentions(asked, person)],
  [/\/erase\/cancel$/, inState('asked')],
  [/\/confirm-outage$/, (item) => waitsInTriage(item) && textAt(item.triage, 'reason') === 'maybeOutage'],
  [/\/inbound\//, waitsInTriage],
  [/\/delegate$/, ({ waitsForMe, policy }) => waitsForMe === true && isObject(policy) && !!policy.delegation],
  [/\/approvals\/.*\/revoke$/, ({ closed, signatures }, person) => !closed && mentions(signatures, person)],
  [/\/edited$/, ({ gate, closed }) => gate === 'review' && !closed],
  [/\/begin-execution$/, ({ gate, state }) => gate === 'review' && state === 'approved'],
  [/\/annual-reviews\//, ({ state, hasNoOffer }) => state === 'signed' && !hasNoOffer],
  [/\/confirm-debt$/, ({ to }) => `${to}` < day(0)],
  [/\/estimate$/, inState('requested', 'estimated')],
  [/\/customizations\/.*\/agree$/, inState('estimated', 'delivered')],
  [/\/deliver$/, inState('approved')],
  [/\/surveys\/.*\/answer$/, ({ mayAnswer }) => mayAnswer === true],
  [/\/upgrades\/\{no\}\/start$/, inState('ready')],
  [/\/upgrades\/\{no\}\/resume$/, inState('paused')],
  [/\/upgrades\/\{no\}\/(retry|accept)$/, ({ blockers }) => isFilled(blockers)],
  [/\/upgrades\/\{no\}\/(pause|rollback|sites)/, inState('running', 'blocked', 'paused')],
];

/** These apply to the second record of a path, which is an upgrade's site. */
const testsOfSites: [RegExp, Test][] = [
  [/\/(retry|accept)$/, ({ blockers }) => isFilled(blockers)],
  [/\/keep$/, ({ heldRollback }) => Boolean(heldRollback)],
  [/\/release-writers$/, ({ writerHolds }) => isFilled(writerHolds)],
  [/\/submit$/, ({ task }) => Boolean(task)],
];

/** `parameter` is the one of the path that the record would fill. */
export const suggests = (path: string, parameter: string, item: JsonObject, person: Person): boolean => {
  const test = (parameter === 'site' ? testsOfSites : tests).find(([pattern]) => pattern.test(path))?.[1];
  if (test) return test(item, person);
  if (Array.isArray(item.next)) return item.next.includes(path.split('/').at(-1) ?? '');
  return !endedStates.includes(`${item.state}`) && !item.revokedAt && item.status !== 'deactivated';
};
