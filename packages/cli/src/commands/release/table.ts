import { type Json, listAt, textAt } from '../../json.ts';
import { renderFitted } from '../../output/fit.ts';
import { headingsOf } from '../../output/reader.ts';
import { plain, renderFacts } from '../../output/table.ts';
import type { Reader } from '../../output/ticket.ts';
import { say } from '../../output/words.ts';

export const releaseName = (release: Json): string =>
  `${textAt(release, 'product')}@${textAt(release, 'version')}`;

/** Of a text in both languages. */
export const inLang = (of: Json | undefined, { lang }: Pick<Reader, 'lang'>, ...path: string[]): string =>
  textAt(of, ...path, lang === 'zh-CN' ? 'zh' : 'en');

export const releasesTable = (releases: Json[], reader: Reader): string =>
  renderFitted(
    headingsOf(reader, ['release', 'kind', 'state', 'installedOver', 'title']),
    releases.map((release) => [
      releaseName(release),
      ...['kind', 'state', 'from'].map((field) => textAt(release, field)),
      inLang(release, reader, 'title'),
    ]),
  );

const listed = (release: Json, field: string, ...keys: string[]): string =>
  listAt(release, field)
    .map((one) =>
      typeof one === 'string'
        ? one
        : keys
            .map((key) => textAt(one, key))
            .join(' ')
            .trim(),
    )
    .join(', ');

const shownComponents = 20;

/** `+` came, `-` went; the JSON has them all. */
export const componentsText = (release: Json): string => {
  const of = (kind: string) => listAt(release, 'components', kind);
  const all = [
    ...of('added').map((one) => `+${textAt(one, 'name')} ${textAt(one, 'version')}`.trim()),
    ...of('removed').map((one) => `-${textAt(one, 'name')} ${textAt(one, 'version')}`.trim()),
    ...of('updated').map((one) => `${textAt(one, 'name')} ${textAt(one, 'from')} → ${textAt(one, 'to')}`),
  ];
  const more = all.length - shownComponents;
  return [...all.slice(0, shownComponents), ...(more > 0 ? [`… ${more}`] : [])].join(', ');
};

export const releaseSheet = (release: Json, reader: Reader): string => {
  const word = (name: Parameters<typeof say>[1]) => say(reader.lang, name);
  return [
    `${releaseName(release)} ${plain(inLang(release, reader, 'title'))}`,
    '',
    renderFacts([
      [word('kind'), textAt(release, 'kind')],
      [word('state'), textAt(release, 'state')],
      [word('installedOver'), textAt(release, 'from')],
      [word('platforms'), listed(release, 'platforms', 'name', 'range')],
      [word('interfaces'), listed(release, 'interfaces', 'name', 'range')],
      [word('dependencies'), listed(release, 'dependsOn', 'product', 'range')],
      [word('artefacts'), listed(release, 'artefacts', 'name', 'sha256')],
      [
        word('sbom'),
        ['format', 'specVersion', 'sha256'].flatMap((of) => textAt(release, 'sbom', of) || []).join(' '),
      ],
      [word('components'), textAt(release, 'sbom', 'components')],
      [`${word('componentsSince')} ${textAt(release, 'components', 'since')}`, componentsText(release)],
      [word('migrationsOf'), listed(release, 'migrations', 'id', 'title')],
      [word('training'), listed(release, 'training')],
      [word('knownIssues'), listed(release, 'knownIssues', 'id', 'title')],
      [word('regulations'), listed(release, 'regulations')],
    ]),
    '',
    inLang(release, reader, 'notes'),
  ].join('\n');
};
