/** The wave workflow's interface. A wave tracks at most 50 sites until the upgrade ends. */
import type { PostponedSite, SiteCounts, WaveState } from '@perennial/domain/delivery/upgrade/run/rules';
import type { BlockedSite, OfflineSite, SiteOrder, SiteTask } from '../site-upgrade/contract.ts';

/** The workflow type. Its id is `wave/{tenant}/{upgrade}/{number}`. */
export const waveWorkflow = 'wave';

/** Signal from the upgrade. */
export const waveOrderSignal = 'order';
export type WaveOrder =
  | Extract<SiteOrder, { name: 'pause' | 'resume' | 'abort' | 'rollback' | 'report' }>
  /** Continue despite the failures so far. */
  | { name: 'go-on' }
  /** The upgrade has ended. The wave ends once all its sites have. */
  | { name: 'close' };

/** Signal to the upgrade. */
export const waveSignal = 'wave';
export type WaveStatusReport = {
  number: number;
  state: Extract<WaveState, 'running' | 'stopped' | 'done' | 'rolled-back'>;
  sites: SiteCounts;
  /** Why it has stopped. */
  reason?: string;
  /** The names of the sites that stopped it. */
  stoppedBy?: string[];
  blocked?: BlockedSite[];
  offline?: OfflineSite[];
  tasks?: SiteTask[];
  /** A wave is `done` once only these are left, and runs again when one begins. */
  postponed?: PostponedSite[];
  /** The rollback of that order has ended, with these sites still on the new version. */
  kept?: { order?: number; sites: string[] };
};
