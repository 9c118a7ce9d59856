/** Upgrades and their sites as the API answers them, for people. */
import { reportName } from '@perennial/i18n/migration-report/names';
import { at, type Json, listAt, textAt } from '../json.ts';
import { renderFitted } from './fit.ts';
import { shownSpan } from './migration.ts';
import { named, upgradeNamed } from './named.ts';
import { headingsOf } from './reader.ts';
import { renderFacts } from './table.ts';
import type { Reader } from './ticket.ts';
import { shownInstant } from './time.ts';
import { heldUpSaid, heldUpSheet, siteBlockerSheet, upgradeBlockerSheet } from './upgrade-blockers.ts';
import { upgradeWarningSheet } from './upgrade-warnings.ts';
import { say, type Word } from './words.ts';

const blockersOf = (run: Json): string =>
  listAt(run, 'blockers')
    .map((one) => [textAt(one, 'step'), textAt(one, 'reason')].filter(Boolean).join(': '))
    .join('; ');

const releaseOf = (run: Json): string =>
  `${textAt(run, 'release', 'product')} ${textAt(run, 'release', 'version')}`.trim();

const doneOf = (run: Json): string => `${textAt(run, 'sites', 'done')}/${textAt(run, 'sites', 'total')}`;

export const upgradesTable = (runs: Json[], reader: Reader): string =>
  renderFitted(
    headingsOf(reader, ['no', 'state', 'phase', 'release', 'sites', 'title', 'inTheWay']),
    runs.map((run) => [
      textAt(run, 'no'),
      upgradeNamed(reader.lang, 'run', textAt(run, 'state')),
      upgradeNamed(reader.lang, 'phase', textAt(run, 'phase')),
      ...[releaseOf(run), doneOf(run), textAt(run, 'title'), blockersOf(run)],
    ]),
  );

const wavesTable = (run: Json, reader: Reader): string =>
  renderFitted(
    headingsOf(reader, [
      'wave',
      'name',
      'state',
      'doneSites',
      'openSites',
      'rolledBack',
      'skippedSites',
      'failedSites',
    ]),
    listAt(run, 'waves').map((wave) => [
      ...['number', 'name'].map((name) => textAt(wave, name)),
      upgradeNamed(reader.lang, 'wave', textAt(wave, 'state')),
      ...['done', 'open', 'rolled-back', 'skipped', 'failed'].map((name) => textAt(wave, 'sites', name)),
    ]),
  );

/** `atWork`: sites that may have something in the way themselves, as the progress has them. */
export const upgradeSheet = (run: Json, reader: Reader, atWork: readonly Json[] = []): string => {
  const when = (name: string): string => {
    const text = textAt(run, name);
    return text === '' ? '' : shownInstant(text, reader.timeZone);
  };
  const fact = (word: Word, value: string): [string, string] => [say(reader.lang, word), value];
  const facts = renderFacts([
    fact('no', textAt(run, 'no')),
    fact('title', textAt(run, 'title')),
    fact('state', upgradeNamed(reader.lang, 'run', textAt(run, 'state'))),
    fact('phase', upgradeNamed(reader.lang, 'phase', textAt(run, 'phase'))),
    fact('release', releaseOf(run)),
    fact('risk', textAt(run, 'risk')),
    fact('author', textAt(run, 'author', 'name')),
    fact('upgradePlan', `${textAt(run, 'planHash').slice(0, 12)} v${textAt(run, 'planVersion')}`),
    fact('openedAt', when('openedAt')),
    fact('rehearsed', shownSpan(run, 'rehearsedMs')),
    fact('noticeUntil', when('noticeUntil')),
    fact('sites', doneOf(run)),
  ]);
  const no = textAt(run, 'no');
  const needed = [
    ...upgradeBlockerSheet(run, reader.lang),
    ...atWork.flatMap((site) => siteBlockerSheet(no, site, reader)),
  ];
  const heldUp = heldUpSheet(atWork, reader.lang);
  return [
    facts,
    ...(listAt(run, 'waves').length === 0 ? [] : [wavesTable(run, reader)]),
    ...upgradeWarningSheet(at(run, 'warnings'), reader.lang),
    ...(heldUp.length === 0 ? [] : [[say(reader.lang, 'heldUp'), ...heldUp].join('\n')]),
    ...(needed.length === 0 ? [] : [[say(reader.lang, 'needed'), ...needed].join('\n')]),
  ].join('\n\n');
};

const offFor = (site: Json, { lang, timeZone }: Reader): string => {
  const since = textAt(site, 'downSince');
  return since === ''
    ? shownSpan(site, 'downtimeMs')
    : `${say(lang, 'since')} ${shownInstant(since, timeZone).slice('2026-01-05 '.length)}`;
};

/** Why it is not on the new version; that a rehearsal goes back again is no news. */
const whyNot = (site: Json, { lang, timeZone }: Reader): string =>
  blockersOf(site) ||
  heldUpSaid(site, lang) ||
  (['waiting', 'parked'].includes(textAt(site, 'state')) && textAt(site, 'window', 'from') !== ''
    ? `${say(lang, 'windowOpens')} ${shownInstant(textAt(site, 'window', 'from'), timeZone)}`
    : '') ||
  (textAt(site, 'outcome') === 'done' || textAt(site, 'rollback', 'cause') === 'rehearsed'
    ? ''
    : textAt(site, 'rollback', 'reason'));

export const sitesTable = (sites: Json[], reader: Reader): string =>
  renderFitted(
    headingsOf(reader, ['wave', 'site', 'customer', 'state', 'stage', 'version', 'offFor', 'because']),
    sites.map((site) => [
      textAt(site, 'wave') === '0' ? say(reader.lang, 'rehearsal') : textAt(site, 'wave'),
      ...['site', 'customer'].map((name) => textAt(site, name)),
      upgradeNamed(reader.lang, 'site', textAt(site, 'state')),
      // Of what has ended, the state says it all.
      textAt(site, 'outcome') === '' ? upgradeNamed(reader.lang, 'stage', textAt(site, 'stage')) : '',
      `${textAt(site, 'from')} → ${textAt(site, 'to')}`,
      offFor(site, reader),
      whyNot(site, reader),
    ]),
  );

export const siteSheet = (site: Json, reader: Reader): string =>
  [
    sitesTable([site], reader),
    renderFitted(
      headingsOf(reader, ['stage', 'check', 'verdict', 'evidence']),
      listAt(site, 'steps').map((one) => [
        upgradeNamed(reader.lang, 'stage', textAt(one, 'stage')),
        textAt(one, 'id'),
        named(reader.lang, 'verdict', textAt(one, 'verdict')),
        textAt(one, 'evidence'),
      ]),
    ),
    siteBlockerSheet(textAt(site, 'upgrade'), site, reader).join('\n'),
  ]
    .filter((part) => part !== '')
    .join('\n\n');

const signaturesOf = (approval: Json): string =>
  listAt(approval, 'signatures')
    .map((one) => `${textAt(one, 'by', 'name')} (${textAt(one, 'role')})`)
    .join(', ');

/** The report of an upgrade, as it is read and filed. */
export const upgradeReportSheet = (report: Json, reader: Reader): string => {
  const { lang, timeZone } = reader;
  const when = (...path: string[]): string => {
    const text = textAt(report, ...path);
    return text === '' ? '' : shownInstant(text, timeZone);
  };
  const tried = textAt(report, 'rollbacks', 'attempted');
  const rate = textAt(report, 'rollbacks', 'successPct');
  const proven = `${textAt(report, 'rollbacks', 'verified')} ${say(lang, 'ofRollbacks')}`;
  const facts = renderFacts([
    [say(lang, 'no'), textAt(report, 'no')],
    [say(lang, 'title'), textAt(report, 'title')],
    [say(lang, 'result'), textAt(report, 'state')],
    [say(lang, 'upgradePlan'), `${textAt(report, 'planHash')} v${textAt(report, 'planVersion')}`],
    [say(lang, 'author'), textAt(report, 'author', 'name')],
    [say(lang, 'openedAt'), when('openedAt')],
    [say(lang, 'ended'), when('endedAt')],
    [say(lang, 'sites'), doneOf(report)],
    [say(lang, 'rollbacks'), tried === '0' ? '0' : `${tried}, ${proven}${rate === '' ? '' : ` (${rate} %)`}`],
  ]);
  const approvals = renderFitted(
    headingsOf(reader, ['no', 'state', 'upgradePlan', 'signatures']),
    listAt(report, 'approvals').map((one) => [
      ...[textAt(one, 'no'), reportName(lang, 'approval', textAt(one, 'state'))],
      ...[textAt(one, 'planHash').slice(0, 12), signaturesOf(one)],
    ]),
  );
  const rehearsal = at(report, 'rehearsal');
  const sites = renderFitted(
    headingsOf(reader, ['wave', 'site', 'customer', 'state', 'version', 'offFor', 'rolledBack']),
    [...(rehearsal === undefined ? [] : [rehearsal]), ...listAt(report, 'reported')].map((site) => [
      ...['wave', 'site', 'customer', 'state'].map((name) => textAt(site, name)),
      textAt(site, 'version') || say(lang, 'unknownVersion'),
      offFor(site, reader),
      [textAt(site, 'rollback', 'verdict'), textAt(site, 'rollback', 'reason')].filter(Boolean).join(': '),
    ]),
  );
  const warnings = listAt(report, 'warnings').flatMap((one) => upgradeWarningSheet(one, lang));
  return [facts, approvals, ...warnings, sites].join('\n\n');
};
