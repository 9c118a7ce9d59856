/** The risk class, reason and evidence of what is signed. */
import type { Approval } from './approval-types.ts';
import { el } from './dom.ts';
import { lang, t } from './page.ts';

export const basisOf = ({ basis }: Pick<Approval, 'basis'>): HTMLElement | undefined =>
  basis &&
  el(
    'section',
    { 'class': 'basis', 'aria-labelledby': 'basis' },
    el('h2', { id: 'basis' }, t('basis')),
    el(
      'dl',
      {},
      ...basis[lang()].flatMap(({ label, lines, files = [] }) => [
        el('dt', {}, label),
        ...lines.map((line) => el('dd', {}, line)),
        ...files.map(({ name, path }) => el('dd', {}, el('a', { href: path, download: true }, name))),
      ]),
    ),
  );
