import type { Impact } from '@perennial/domain/desk/ticket/rules';
import type { MonitorState } from '@perennial/domain/prevention/availability/rules';

/** An unresolved P1 incident that a person reported. */
export type Incident = {
  ticket: string;
  customer: string;
  site: string;
  isSiteUnknown: boolean;
  from: number;
  impact: Impact;
  workaroundAt?: number;
};

/** Monitors see only what they probe, so a reported incident overrides a better result. One whose site is unknown may be anywhere. */
export const withIncidents = (measured: MonitorState, incidents: readonly Incident[]): MonitorState => {
  if (incidents.length === 0 || measured === 'down') return measured;
  const here = incidents.filter(({ isSiteUnknown }) => !isSiteUnknown);
  if (here.length === 0) return 'unknown';
  const isDown = here.some(({ impact, workaroundAt }) => impact === 'site' && workaroundAt === undefined);
  return isDown ? 'down' : 'degraded';
};
