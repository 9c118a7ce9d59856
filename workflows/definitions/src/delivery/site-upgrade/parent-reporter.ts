/** Signals status changes to the parent in order. The last is delivered before the workflow ends. */
import { namedSite, type SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { getExternalWorkflowHandle, log } from '@temporalio/workflow';
import { type SiteStatusReport, type SlotReport, siteSignal, slotSignal } from './contract.ts';

type ReporterOptions = {
  parent: string;
  what: () => SiteStatusReport;
  /** The site needs no slot, so the parent assumes `working` initially. */
  isFree: boolean;
  wake: () => void;
};

export const reportKey = ({
  status,
  blocked,
  offline,
  postponedTo,
  task,
}: Omit<SiteStatusReport, 'site' | 'attempt'>): string =>
  JSON.stringify([status, blocked, offline, postponedTo, task]);

export const parentReporter = ({ parent, what, isFree, wake }: ReporterOptions) => {
  let lastSent = reportKey({ status: isFree ? 'working' : 'waiting' });
  let isSending = false;
  const send = async (): Promise<void> => {
    const now = what();
    isSending = true;
    await getExternalWorkflowHandle(parent)
      .signal(siteSignal, now)
      // The parent may have ended.
      .catch(() => undefined);
    isSending = false;
    lastSent = reportKey(now);
    wake();
  };
  const isDone = (): boolean => !isSending && reportKey(what()) === lastSent;
  return {
    startDue: (): void => {
      if (!isSending && !isDone()) void send();
    },
    isDone,
    repeat: (): void => {
      lastSent = '';
    },
  };
};

/** A planned site has no wave workflow to report to, so it tells the upgrade, which only displays the slot. */
export const reportSlot = (record: SiteUpgrade): Promise<void> => {
  const { tenant, upgrade, site, wave, postponedTo: startsAt } = record;
  const slot: SlotReport = { ...namedSite(record), wave, startsAt };
  return getExternalWorkflowHandle(`upgrade/${tenant}/${upgrade}`)
    .signal(slotSignal, slot)
    .catch((error: unknown) => log.warn(`failed to report the slot of ${site} to ${upgrade}`, { error }));
};
