/** Signals status changes to the parent in order. The last is delivered before the workflow ends. */
import { getExternalWorkflowHandle } from '@temporalio/workflow';
import { type SiteStatusReport, siteSignal } from './contract.ts';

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
}: Omit<SiteStatusReport, 'site' | 'attempt'>): string =>
  JSON.stringify([status, blocked, offline, postponedTo]);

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
