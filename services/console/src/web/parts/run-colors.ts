/** Badge colours for the states of migrations, upgrades, waves and sites. */
import type { RunState } from '@perennial/domain/delivery/migration/run/rules';
import type { ShownWaveState } from '@perennial/domain/delivery/upgrade/run/pending/rules';
import type { UpgradeState } from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteState } from '@perennial/domain/delivery/upgrade/site/rules';

export const flowColors = {
  'planned': 'gray',
  'ready': 'gray',
  'waiting': 'gray',
  'pending': 'gray',
  'none-upgraded': 'gray',
  'parked': 'gray',
  'paused': 'gray',
  'skipped': 'gray',
  'running': 'teal',
  'soaking': 'teal',
  'done': 'teal',
  'closed': 'teal',
  'blocked': 'orange',
  'stopped': 'orange',
  'rolling-back': 'orange',
  'rolled-back': 'orange',
  'failed': 'red',
  'aborted': 'red',
} as const satisfies Record<RunState | UpgradeState | ShownWaveState | SiteState, string>;
