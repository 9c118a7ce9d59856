/** What the result mails to staff and to the customer both mention. */

import {
  dataCheck,
  hasReports,
  type SiteUpgrade,
  type StepRun,
} from '@perennial/domain/delivery/upgrade/site/rules';
import type { Writer, WriterHold } from '@perennial/domain/delivery/upgrade/writer-hold/rules';
import { holdText } from '@perennial/domain/delivery/upgrade/writer-hold/text';
import { formatInstant } from '@perennial/messages/format/time';
import type { Locale } from '@perennial/messages/translate';
import { lines } from './lines.ts';

const spared: Writer['why'][] = ['ownAccount', 'application', 'excluded'];

/** The holds that need somebody's attention, without the output of their steps. */
export const notableHolds = ({ writerHolds = [], rollback, rollbacks = [] }: SiteUpgrade): WriterHold[] =>
  writerHolds.flatMap(({ failure: _failure, releasedBy: _by, releasedAtSite: _atSite, ...hold }) => {
    // A later rollback gives back the grants that the new version had no object for.
    const isUndone = [...rollbacks, rollback].some(
      (one) => one?.endedAt !== undefined && hold.to !== undefined && hold.to <= one.calledAt,
    );
    const writers = hold.writers.filter(
      ({ state, why }) => state !== 'ended' && !spared.includes(why) && !(isUndone && state === 'gone'),
    );
    return writers.length > 0 ? { ...hold, writers } : [];
  });

export const holdParagraph = (hold: WriterHold, locale: Locale, timeZone: string): string => {
  const { period, details } = holdText(hold, locale, (at) => formatInstant(at, timeZone));
  return lines(period, ...details);
};

/** Where people do the work and there is no data to read, the missing comparison was signed for and is no warning. */
export const warnedSteps = ({ steps }: SiteUpgrade): StepRun[] => {
  const hasNoData =
    hasReports({ steps }) &&
    steps.some(({ id, stage, warning }) => id === dataCheck && stage === 'drain' && warning);
  return steps.filter(
    ({ id, warning, accepted }) => accepted || (warning && !(hasNoData && id === dataCheck)),
  );
};

export const hasFindings = (record: SiteUpgrade): boolean =>
  warnedSteps(record).some(({ id, accepted }) => accepted || id === dataCheck) ||
  notableHolds(record).some(({ writers }) => writers.some(({ state }) => state === 'gone'));
