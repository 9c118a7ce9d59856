/** Turns a finding into a ticket or an improvement action, and records what a tuning action achieved. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import { inBothLanguages } from '@perennial/messages/translate';
import type { UseCaseDeps } from '../../../deps.ts';
import { endFinding, openFinding } from '../../../desk/ticket/actions/finding.ts';
import { findPerson, nameOf } from '../../../platform/people/actions/name-of.ts';
import { healthCheckMessages, itemName, resultText } from '../messages.ts';
import type { ActionRequest } from '../model.ts';
import type { FindingAction, HealthCheck, SiteResult } from '../rules.ts';
import { monitoringOf } from './evidence.ts';

/** The mean response time since `from`, over a day at most. */
const responseSince = async (
  { store, now }: UseCaseDeps,
  scope: Scope,
  site: string,
  from = 0,
): Promise<number | undefined> => {
  const { responseMs } = await monitoringOf(store, scope, site, {
    from: Math.max(from, now() - dayMs),
    to: now(),
  });
  return responseMs === null ? undefined : Math.round(responseMs);
};

const fingerprintOf = (site: string, item: string): string => `health-check/site/${site}/${item}`;

/** Ends the tickets of earlier checks for the items that pass now. */
export const endPassedItems = async (
  deps: UseCaseDeps,
  scope: Scope,
  no: string,
  { site, items }: SiteResult,
): Promise<void> => {
  const reason = inBothLanguages(healthCheckMessages, ' / ', (t) => t('passedAgain', { no }));
  for (const { id } of items.filter(({ outcome }) => outcome === 'passed'))
    await endFinding(deps, scope, fingerprintOf(site, id), reason);
};

/** A finding gets one action of each kind. A repeat changes nothing. */
export const actOnFinding = async (
  deps: UseCaseDeps,
  scope: Scope,
  check: HealthCheck,
  request: ActionRequest,
): Promise<HealthCheck> => {
  const { store, now } = deps;
  const { no, contract, customer, timeZone } = check;
  const { site, item: id, kind, owner = scope.actor.id } = request;
  const at = check.results.find((one) => one.site === site);
  const item = at?.items.find((one) => one.id === id);
  if (!at || !item) throw invalidField('/item', 'unknown', msg('healthCheck.noItem', { no, site, item: id }));
  const isSame = (one: FindingAction): boolean => one.site === site && one.item === id && one.kind === kind;
  if (check.actions.some(isSame)) return check;

  const title = `${at.name}: ${request.what ?? inBothLanguages(healthCheckMessages, ' / ', (_, locale) => itemName(item, locale))}`;
  const finding = [
    `${no}: ${inBothLanguages(healthCheckMessages, ' / ', (_, locale) => resultText(item, locale))}`,
    ...item.evidence,
  ].join('\n');
  const beforeMs =
    kind === 'tuning' ? (request.beforeMs ?? (await responseSince(deps, scope, site))) : undefined;
  if (kind === 'tuning' && beforeMs === undefined)
    throw invalidField('/beforeMs', 'required', msg('healthCheck.noResponseTime', { site }));

  const asTicket = async (): Promise<string> => {
    const requester = { name: await nameOf(store, scope, scope.actor.id) };
    return openFinding(deps, scope, {
      key: `health-check/${no}/${site}/${id}`,
      fingerprint: fingerprintOf(site, id),
      site,
      run: no,
      texts: (locale) => ({
        title: `${at.name}: ${request.what ?? itemName(item, locale)}`,
        description: [`${no}: ${resultText(item, locale)}`, ...item.evidence].join('\n'),
        requester,
      }),
    });
  };
  const asImprovement = async (): Promise<string> => {
    if (!(await findPerson(store, scope, owner)))
      throw invalidField('/owner', 'unknown', msg('person.notFound', { person: owner }));
    const created = await store.improvements.create(scope, {
      contract,
      customer,
      owner,
      what: title.slice(0, 500),
      because: finding.slice(0, 500),
      dueOn: request.dueOn ?? dateAt(timeZone, now() + 30 * dayMs),
      state: 'open',
      openedAt: now(),
      openedBy: scope.actor.id,
    });
    return created.no;
  };
  const action: FindingAction = {
    site,
    item: id,
    kind,
    no: await (kind === 'ticket' ? asTicket() : asImprovement()),
    ...(beforeMs !== undefined && { tuning: { beforeMs, pending: true } }),
  };
  const changed = await store.healthChecks.update(scope, no, (old) =>
    old.actions.some(isSame)
      ? undefined
      : {
          record: { ...old, actions: [...old.actions, action] },
          action: 'action-added',
          changes: [{ path: '/actions', old: null, new: action.no }],
        },
  );
  return changed ?? check;
};

const endTuning = (
  { store }: UseCaseDeps,
  scope: Scope,
  no: string,
  action: string,
  afterMs: number | undefined,
) =>
  store.healthChecks.update(scope, no, (old) => ({
    record: {
      ...old,
      actions: old.actions.map((one) =>
        one.no === action && one.tuning
          ? { ...one, tuning: { ...one.tuning, afterMs, pending: false } }
          : one,
      ),
    },
    action: 'tuning-measured',
    changes: [{ path: `/actions/${action}/afterMs`, old: null, new: afterMs ?? null }],
  }));

export const measureTuning = async (
  deps: UseCaseDeps,
  scope: Scope,
  check: HealthCheck,
  { action: no, afterMs: given }: { action: string; afterMs?: number | undefined },
): Promise<HealthCheck> => {
  const action = check.actions.find((one) => one.no === no && one.tuning);
  const improvement = action && (await deps.store.improvements.get(scope, no));
  if (!action || !improvement)
    throw invalidField('/action', 'unknown', msg('healthCheck.noTuning', { no: check.no, action: no }));
  if (given === undefined && improvement.state !== 'done')
    throw invalidField('/afterMs', 'required', msg('healthCheck.notDone', { action: no }));
  const afterMs = given ?? (await responseSince(deps, scope, action.site, improvement.closedAt));
  if (afterMs === undefined)
    throw invalidField('/afterMs', 'required', msg('healthCheck.noResponseTime', { site: action.site }));
  return (await endTuning(deps, scope, check.no, no, afterMs)) ?? check;
};

/** A day after a tuning action is done, the monitors say what it achieved. */
export const measureFinishedTunings = async (
  deps: UseCaseDeps,
  scope: Scope,
  check: HealthCheck,
): Promise<void> => {
  for (const { no, site } of check.actions.filter(({ tuning }) => tuning?.pending)) {
    const { state, closedAt = Infinity } = (await deps.store.improvements.get(scope, no)) ?? {};
    if (deps.now() - closedAt < dayMs) continue;
    await endTuning(
      deps,
      scope,
      check.no,
      no,
      state === 'done' ? await responseSince(deps, scope, site) : undefined,
    );
  }
};
