/** What was changed and installed at the site. */
import { label } from '@perennial/messages/labels';
import type { Block, Cell, NameOf, Section } from '@perennial/report-layout/page/model';
import { caveat } from '@perennial/report-layout/page/sections';
import type { ValidationRecord } from '@perennial/report-layout/validation/sections';
import { performerText, placeText } from '../messages.ts';
import type { Pack } from '../rules/pack.ts';
import type { PackFormatter } from './format.ts';

const tablesCell = ({ protocol: { tables } }: Pack, { t, list }: PackFormatter): Cell => {
  if (!tables) return caveat(t('tables.unknown'));
  const { names, withheld: count } = tables;
  const note = [list(names), count > 0 && t('tables.withheld', { count })].filter(Boolean).join(' · ');
  return { text: String(names.length + count), note };
};

export const changeSection = (pack: Pack, f: PackFormatter, nameOf: NameOf): Section => {
  const { t, list, localized, lang } = f;
  const { risk, reason, releases, fixes } = pack.change;
  const { modules, rehearsal, customizations, interfaces } = pack.protocol;
  const namesOf = (all: readonly { name: string }[]): string =>
    list(all.map(({ name }) => name)) || t('noneRegistered');
  const facts: [string, Cell][] = [
    [t('riskClass'), label(lang, 'riskClass', risk)],
    [t('changeReason'), reason ?? ''],
    [t('fixes'), list(fixes)],
    [t('knownIssues'), list(releases[0]?.knownIssues.map(({ title }) => title) ?? [])],
    [t('modules'), modules ? list(modules.map((id) => nameOf('module', id))) : t('modules.unknown')],
    [t('customizations'), namesOf(customizations)],
    [t('interfaces'), namesOf(interfaces)],
    [t('rehearsal'), rehearsal ? placeText(t, rehearsal) : caveat(t('noRehearsal'))],
    [t('tables'), tablesCell(pack, f)],
  ];
  return {
    title: t('change'),
    blocks: [
      ...releases.flatMap(({ version, title, notes }): Block[] => [
        { kind: 'heading', text: `${version} · ${localized(title)}` },
        ...localized(notes)
          .split(/\n+/)
          .map((text): Block => ({ kind: 'text', text })),
      ]),
      { kind: 'facts', facts: facts.filter(([, cell]) => cell !== '') },
      { kind: 'text', text: t('change.method') },
    ],
  };
};

export const installedRows = (
  { protocol, installation }: Pack,
  { t, at }: PackFormatter,
): ValidationRecord['installed'] => {
  const { version, artefacts, outcome } = installation;
  const confirmed: Cell =
    version?.verdict === 'passed'
      ? { text: performerText(t, version), note: at(version.at) }
      : caveat(t('notConfirmed'));
  const files: ValidationRecord['installed'] = artefacts.map(({ name, sha256, isVerified }) => [
    name,
    { text: sha256, code: true },
    isVerified ? t('artefact.verified') : caveat(t('artefact.declared')),
  ]);
  if (files.length === 0) files.push([t('artefacts'), '–', caveat(t('noArtefacts'))]);
  return [
    [t('before'), protocol.from, t('registered')],
    [
      t('check.version'),
      { text: protocol.to, note: outcome && outcome !== 'done' ? t('obstacle.notInstalled') : undefined },
      confirmed,
    ],
    ...files,
    [t('plan'), { text: protocol.planHash, code: true }, t('plan.basis')],
  ];
};
