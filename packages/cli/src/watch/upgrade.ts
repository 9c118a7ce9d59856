/** How far an upgrade is: waves and the sites at work for a terminal, one line for everything else. Pure. */
import { type Json, listAt, numberAt, textAt } from '../json.ts';
import { placesOf } from '../output/fit.ts';
import { named, upgradeNamed } from '../output/named.ts';
import { plain } from '../output/table.ts';
import { shownInstant } from '../output/time.ts';
import { blockedSiteSaid, heldUpSheet } from '../output/upgrade-blockers.ts';
import { type Lang, say } from '../output/words.ts';
import { bar, cut, padded, percent, phaseTimes, type RunView } from './run.ts';

const countsOf = (of: Json): string =>
  `${textAt(of, 'sites', 'done')}/${textAt(of, 'sites', 'total')}${
    textAt(of, 'sites', 'rolled-back') === '0' ? '' : ` ↩ ${textAt(of, 'sites', 'rolled-back')}`
  }`;

const notesOf = (run: Json, { lang, timeZone }: RunView): string[] => {
  const notice = textAt(run, 'phase') === 'notice' ? textAt(run, 'noticeUntil') : '';
  const waiting = listAt(run, 'waitingFor').map(String);
  const blockers = [
    ...listAt(run, 'blockers').map((one) => `${textAt(one, 'step')}: ${textAt(one, 'reason')}`),
    ...listAt(run, 'atWork').flatMap((site) =>
      listAt(site, 'blockers').map(
        (one) => `${blockedSiteSaid(site, { lang, timeZone })}: ${textAt(one, 'reason')}`,
      ),
    ),
  ];
  return [
    ...heldUpSheet(listAt(run, 'atWork'), lang),
    ...blockers.map((one) => `! ${say(lang, 'inTheWay')}: ${one}`),
    ...(waiting.length > 0 ? [`! ${say(lang, 'waitingForApproval')}: ${waiting.join(', ')}`] : []),
    ...(notice === '' ? [] : [`${say(lang, 'noticeUntil')} ${shownInstant(notice, timeZone)}`]),
  ].map(plain);
};

const siteLine = (site: Json, width: number, lang: Lang): string => {
  const back = textAt(site, 'rollback');
  const about = [
    upgradeNamed(lang, 'site', textAt(site, 'state')),
    upgradeNamed(lang, 'stage', textAt(site, 'stage')),
    ...(back === '' ? [] : [`↩ ${back}`]),
  ];
  const done = numberAt(site, 'done');
  return `  ${padded(plain(textAt(site, 'site')), width)}  ${bar(done)} ${percent(done)}  ${plain(about.join(' · '))}`;
};

const waveLine = (wave: Json, { lang, timeZone }: RunView): string => {
  const due = textAt(wave, 'dueAt');
  return plain(
    [
      `${textAt(wave, 'number')} ${textAt(wave, 'name')}: ${upgradeNamed(lang, 'wave', textAt(wave, 'state'))}, ${countsOf(wave)}`,
      ...(due === '' ? [] : [`${say(lang, 'due')} ${shownInstant(due, timeZone)}`]),
    ].join(' · '),
  );
};

export const renderUpgrade = (run: Json, view: RunView): string => {
  const { lang, screen } = view;
  const phase = listAt(run, 'phases').at(-1);
  const lateness = textAt(phase, 'lateness');
  const head = [
    ...[textAt(run, 'no'), textAt(run, 'title')],
    `${upgradeNamed(lang, 'phase', textAt(run, 'phase'))} ${phaseTimes(phase, view)}`,
    ...(lateness === '' || lateness === 'in-time' ? [] : [named(lang, 'lateness', lateness)]),
    upgradeNamed(lang, 'run', textAt(run, 'state')),
    ...(view.state === 'live' ? [] : [say(lang, view.state)]),
  ];
  const sites = listAt(run, 'atWork');
  const width = Math.min(32, Math.max(0, ...sites.map((one) => placesOf(textAt(one, 'site')))));
  const notes = notesOf(run, view);
  const done = numberAt(run, 'done');
  const waves = listAt(run, 'waves').map((wave) => waveLine(wave, view));
  const room =
    screen === undefined ? sites.length : Math.max(0, screen.rows - 4 - notes.length - waves.length);
  const hidden = Math.max(0, sites.length - room);
  return [
    plain(head.join(' · ')),
    `${say(lang, 'sites')} ${bar(done)} ${percent(done)}  ${countsOf(run)}`,
    ...waves,
    ...sites.slice(0, room).map((one) => siteLine(one, width, lang)),
    ...(hidden > 0 ? [`… ${hidden} ${say(lang, 'notShown')}`] : []),
    ...notes,
  ]
    .map((line) => cut(line, screen?.columns))
    .join('\n');
};

/** Where something is done or waited for now; all others are in the counts. */
const busy = ['running', 'rolling-back', 'blocked'];

/** For a log: what has changed, on one line. */
export const renderUpgradeLine = (run: Json, view: RunView): string =>
  plain(
    [
      textAt(run, 'no'),
      upgradeNamed(view.lang, 'phase', textAt(run, 'phase')),
      upgradeNamed(view.lang, 'run', textAt(run, 'state')),
      countsOf(run),
      ...listAt(run, 'atWork')
        .filter((one) => busy.includes(textAt(one, 'state')))
        .map((one) => {
          const isBack = textAt(one, 'state') === 'rolling-back';
          const stage = isBack ? 'rollback' : textAt(one, 'stage');
          return `${textAt(one, 'site')} ${upgradeNamed(view.lang, 'stage', stage)}`;
        }),
      ...notesOf(run, view),
    ].join('  '),
  );
