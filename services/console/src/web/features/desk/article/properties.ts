import { useNameOf } from '../../../api/directory.ts';
import { useT } from '../../../i18n/hooks.ts';
import type { Content } from './queries.ts';

/** Each language in its own words. */
export const languageNames = { 'zh-CN': '中文', 'en': 'English' } as const;

/** Whom and what an article is for, as pairs of name and value. */
export const useProperties = (): ((content: Omit<Content, 'body'>) => [string, string][]) => {
  const t = useT();
  const nameOf = useNameOf();
  return ({ visibility, modules, versions, roles, language }) => [
    [t('article.visibility'), t(`article.visibility.${visibility}`)],
    [t('common.module'), modules.map((id) => nameOf('modules', id)).join(', ') || t('article.any')],
    [t('common.version'), versions ?? t('article.any')],
    [t('article.roles'), roles.join(', ') || t('article.any')],
    [t('article.language'), languageNames[language]],
  ];
};
