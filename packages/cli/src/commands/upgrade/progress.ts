/** An upgrade's progress: waves and active sites for a terminal, one line for a log. */

import { named } from '@perennial/cli-kit/language';
import { widthOf } from '@perennial/cli-kit/output/fit';
import { formatTime, joined, labelled, lines } from '@perennial/cli-kit/output/format';
import {
  awaitingApproval,
  bar,
  barLine,
  dueText,
  fitToScreen,
  hiddenRows,
  type LiveView,
  percent,
  runHeader,
} from '@perennial/cli-kit/output/live';
import { heading } from '@perennial/cli-kit/output/table';
import type { SiteCounts, SiteProgress, UpgradeProgress, WaveProgress } from '@perennial/client/client';
import { shownWaveState } from '@perennial/domain/delivery/upgrade/run/pending/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { awaitedText, blockedSiteText, blockerLine, stallLines } from './blockers.ts';
import { doneText } from './render.ts';

const countsOf = (sites: SiteCounts): string =>
  joined(' ↩ ', doneText(sites), sites['rolled-back'] > 0 && String(sites['rolled-back']));

const notesOf = (run: UpgradeProgress): string[] => {
  const blocked = (...parts: string[]): string => `! ${labelled(heading('blocked'), ...parts)}`;
  return [
    ...stallLines(run.atWork),
    ...run.blockers.map((one) => blocked(blockerLine(one))),
    ...run.atWork.flatMap((site) =>
      site.blockers.map(({ reason }) => blocked(blockedSiteText(site), reason)),
    ),
    ...run.atWork.map((site) => site.task && `… ${blockedSiteText(site)} · ${awaitedText(site)}`),
    awaitingApproval(run.waitingFor),
    run.phase === 'notice' && run.noticeUntil && `${heading('noticeEnds')} ${formatTime(run.noticeUntil)}`,
  ].flatMap((line) => (line ? oneLine(line) : []));
};

const waveLine = ({ number, name, state, sites, dueAt }: WaveProgress): string =>
  oneLine(
    joined(
      ' · ',
      labelled(
        `${number} ${name}`,
        `${named('waveState', shownWaveState({ state, sites }))}, ${countsOf(sites)}`,
      ),
      dueText(dueAt),
    ),
  );

export const renderUpgrade = (run: UpgradeProgress, view: LiveView): string => {
  const { waves } = run;
  // Offline sites come first, so that a small screen does not hide them.
  const sites = run.atWork.toSorted((a, b) => Number(!a.downSince) - Number(!b.downSince));
  const width = Math.min(32, Math.max(0, ...sites.map(({ site }) => widthOf(site))));
  const notes = notesOf(run);
  const room = view.screen ? Math.max(0, view.screen.rows - 4 - notes.length - waves.length) : sites.length;
  const siteLine = ({ site, done, state, stage, rollback }: SiteProgress): string =>
    `  ${barLine(site, width, done, joined(' · ', named('siteState', state), named('siteStage', stage), rollback && `↩ ${rollback}`))}`;
  return fitToScreen(
    lines(
      runHeader(run, named('upgradePhase', run.phase), view),
      `${heading('sites')} ${bar(run.done)} ${percent(run.done)}  ${countsOf(run.sites)}`,
      ...waves.map(waveLine),
      ...sites.slice(0, room).map(siteLine),
      hiddenRows(sites.length - room),
      ...notes,
    ),
    view,
  );
};

/** Sites in other states appear only in the counts. */
const listedStates = ['running', 'rolling-back', 'blocked'];

export const renderUpgradeLine = (run: UpgradeProgress): string =>
  joined(
    '  ',
    run.no,
    named('upgradePhase', run.phase),
    named('runState', run.state),
    countsOf(run.sites),
    ...run.atWork.map(
      ({ site, state, stage }) =>
        listedStates.includes(state) &&
        oneLine(`${site} ${named('siteStage', state === 'rolling-back' ? 'rollback' : stage)}`),
    ),
    ...notesOf(run),
  );
