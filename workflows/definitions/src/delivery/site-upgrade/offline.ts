/** The clock of a production site's downtime. It runs whatever the state of the current step. */
import { announcedDowntimeMs } from '@perennial/domain/delivery/upgrade/site/downtime/rules';
import { namedSite } from '@perennial/domain/delivery/upgrade/site/rules';
import type { OfflineSite } from './contract.ts';
import type { Draft } from './draft.ts';
import type { OfflineAlert, WorkflowState } from './state.ts';

/** A stall is reported after about 12 s, so staff hear within about a minute. A shorter outage wakes nobody. */
const unreachableMs = 45_000;

export const offlineOf = ({ record, terms }: WorkflowState): OfflineSite | undefined => {
  const { wave, downSince: since, outcome } = record;
  if (!terms.watchesDowntime || wave === 0 || since === undefined || outcome !== undefined) return undefined;
  const announcedMs = announcedDowntimeMs(terms);
  return { ...namedSite(record), since, ...(announcedMs !== undefined && { dueAt: since + announcedMs }) };
};

export const hasAlerted = ({ record, offlineAlerts }: WorkflowState, alert: OfflineAlert): boolean =>
  record.downSince !== undefined && offlineAlerts?.[alert] === record.downSince;

type Deadline = { at: number; kind: OfflineAlert; label: string };

/** Each alert is sent once in a downtime. */
export const offlineDeadlines = (state: WorkflowState): Deadline[] => {
  const offline = offlineOf(state);
  if (!offline) return [];
  const { heldUp } = state.record;
  const deadlines: Deadline[] = [];
  if (offline.dueAt !== undefined)
    deadlines.push({ at: offline.dueAt, kind: 'downtime-overdue', label: 'announced downtime ends' });
  if (heldUp?.by === 'site')
    deadlines.push({ at: heldUp.since + unreachableMs, kind: 'unreachable-offline', label: 'page staff' });
  return deadlines.filter(({ kind }) => !hasAlerted(state, kind));
};

export const sendOfflineAlert = ({ state, emit }: Draft, alert: OfflineAlert): void => {
  const { downSince, heldUp, blockers } = state.record;
  const [blocker] = blockers;
  const step = state.current?.name ?? blocker?.step;
  const reason = heldUp?.by === 'site' ? heldUp.what : blocker?.reason;
  state.offlineAlerts = { ...state.offlineAlerts, [alert]: downSince };
  emit({ kind: alert, ...(reason && { reason }), data: step === undefined ? {} : { step } });
};
