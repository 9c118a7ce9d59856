/** Labels of an upgrade's rows in the timeline of Temporal UI. */

import { siteLabel } from '@perennial/domain/delivery/upgrade/site/rules';
import { type Display, waveName } from '@perennial/domain/platform/flow/display/rules';
import { timelineLabel } from '@perennial/domain/text/rules';
import { detailsWriter } from '../../platform/flow/details.ts';
import { siteCountsText } from '../wave/details.ts';
import { blockedSitesOf, hasBegun } from './draft.ts';
import type { WorkflowState } from './state.ts';

/** The upgrade's state at the time of a row: the phase or the wave, and its offline and blocked sites. */
export const progressLabel = (state: WorkflowState, display: Display): string => {
  const w = detailsWriter(display);
  const { t } = w;
  const { phase, waves, outcome } = state.record;
  if (outcome) return w.name('runState', outcome);
  const wave = phase === 'rollout' ? waves.findLast(hasBegun) : undefined;
  const offline = Object.values(state.offlineSites ?? {}).flat();
  return timelineLabel(
    wave ? `${waveName(wave.number, display)} ${wave.name}` : w.name('upgradePhase', phase),
    w.list(offline.map(siteLabel).map((site) => t(`${site} 停机中`, `${site} is offline`))),
    w.list(
      blockedSitesOf(state)
        .map(siteLabel)
        .map((site) => t(`${site} 受阻`, `${site} is blocked`)),
    ),
    wave ? siteCountsText(w, wave.sites, false, 0) : '',
  );
};
