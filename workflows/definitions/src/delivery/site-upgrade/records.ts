/** Proxies of the short store and window activities, on the workflow's task queue. */

import { onceOf } from '@perennial/domain/delivery/upgrade/site/rules';
import { inParts, joined, type Part } from '@perennial/domain/platform/flow/parts/rules';
import {
  type ActivityOptions,
  isCancellation,
  patched,
  proxyActivities,
  proxyLocalActivities,
} from '@temporalio/workflow';
import type { OpenedSite, SiteRecordActivities } from './activities.ts';

type Of = { tenant: string; upgrade: string; site: string };

type SiteRecords = Pick<SiteRecordActivities, 'nextWindow' | 'draftLossApproval'> & {
  openSite: (of: Of) => Promise<OpenedSite>;
  projectSite: (projection: Parameters<SiteRecordActivities['projectSite']>[0]) => Promise<void>;
};

export const recordsOf = ({ tenant, upgrade, site }: Of): SiteRecords => {
  const retry = { initialInterval: '500ms', maximumInterval: '10s' } as const;
  const options = (summary: string): ActivityOptions => ({
    startToCloseTimeout: '10s',
    retry,
    summary,
    priority: { priorityKey: 2, fairnessKey: tenant.slice(0, 64) },
  });
  const reading = proxyActivities<SiteRecordActivities>(options(`read ${upgrade} ${site}`));
  const openSite = async (of: Of): Promise<OpenedSite> => {
    const { parts = 0, ...first } = await reading.openSite(of);
    const rest: Part[] = [];
    for (let part = 0; part < parts; part += 1) rest.push(await reading.openSitePart({ ...of, part }));
    return joined(first, rest);
  };
  const { projectSite } = proxyActivities<SiteRecordActivities>(options(`write ${upgrade} ${site}`));
  const windows = proxyLocalActivities<SiteRecordActivities>({
    startToCloseTimeout: '10s',
    retry,
    summary: `windows of ${site}`,
  });
  let windowsAsked = 0;
  const nextWindow: SiteRecords['nextWindow'] = async (of) => {
    windowsAsked += 1;
    try {
      return await windows.nextWindow(of);
    } finally {
      windowsAsked -= 1;
    }
  };
  /** A replay gives overlapping local activities the end time of the last, which would move the site's deadlines. */
  const wouldOverlap = (): boolean => windowsAsked > 0 && patched('one-local-activity');
  const here = proxyLocalActivities<SiteRecordActivities>({
    startToCloseTimeout: '5s',
    retry: { maximumAttempts: 1 },
    summary: `write ${upgrade} ${site}`,
  });
  /**
   * Writes with a local activity to save a server round trip before the next action. Falls back to a regular
   * activity, which retries through a store outage. If the worker dies before the workflow task commits, the run may
   * diverge or re-emit events, so only events that the store can deduplicate are written locally.
   */
  const projectWithin: SiteRecords['projectSite'] = async (projection) => {
    const sent = inParts(projection);
    const isRepeatable = projection.events.every(
      (event) => event.requestId === undefined && onceOf(event) !== undefined,
    );
    if (!isRepeatable || wouldOverlap()) return projectSite(...sent);
    try {
      await here.projectSite(...sent);
    } catch (e) {
      if (isCancellation(e)) throw e;
      await projectSite(...sent);
    }
  };
  const { draftLossApproval } = proxyActivities<SiteRecordActivities>(
    options(`approval for ${upgrade} ${site}`),
  );
  return { openSite, nextWindow, draftLossApproval, projectSite: projectWithin };
};
