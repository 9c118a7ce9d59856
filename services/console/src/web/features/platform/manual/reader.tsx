/** Shows one file of the manual. */
import { Text } from '@mantine/core';
import type { Locale } from '@perennial/messages/translate';
import { useQuery } from '@tanstack/react-query';
import { Link, useLocation } from '@tanstack/react-router';
import { type ComponentProps, Suspense, useEffect, useMemo } from 'react';
import type { Components, ExtraProps } from 'react-markdown';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { Markdown } from '../../desk/article/index.ts';
import { targetOf } from './files.ts';
import { languageOf } from './links.ts';
import classes from './manual.module.css';
import { pageQuery } from './queries.ts';
import { anchorOf } from './sections.ts';

type TreeNode = { type: string; value?: string; children?: TreeNode[] };

const textOf = (node?: TreeNode): string => node?.value ?? node?.children?.map(textOf).join('') ?? '';

const heading =
  (Tag: 'h2' | 'h3' | 'h4') =>
  ({ node, children }: ComponentProps<'h2'> & ExtraProps) => (
    <Tag id={anchorOf(textOf(node))}>{children}</Tag>
  );

const componentsFor = (file: string, locale: Locale): Components => ({
  h1: ({ node }) => (
    <div id={anchorOf(textOf(node))}>
      <PageTitle title={textOf(node)} own />
    </div>
  ),
  h2: heading('h2'),
  h3: heading('h3'),
  h4: heading('h4'),
  a: ({ href = '', children }) => {
    const target = targetOf(file, href, locale);
    if (!target) return children;
    return 'url' in target ? (
      <a href={target.url} target="_blank" rel="noopener noreferrer">
        {children}
      </a>
    ) : (
      <Link to="/manual/$" params={{ _splat: target.page }} search={{ in: target.in }} hash={target.hash}>
        {children}
      </Link>
    );
  },
  img: ({ src = '', alt }) => {
    const target = targetOf(file, src, locale);
    if (!target || !('url' in target)) return alt;
    return (
      <a href={target.url} target="_blank" rel="noopener noreferrer">
        <img src={target.url} alt={alt} loading="lazy" />
      </a>
    );
  },
  table: ({ children }) => (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a wide table must be scrollable by keyboard
    <div className={classes.table} tabIndex={0}>
      <table>{children}</table>
    </div>
  ),
});

/** The router scrolls before the text has arrived. */
const ScrollToAnchor = () => {
  const { hash } = useLocation();
  useEffect(() => {
    document.getElementById(hash)?.scrollIntoView();
  }, [hash]);
  return null;
};

export const Reader = ({ file }: { file: string }) => {
  const [t, locale] = [useT(), useLocale()];
  const { data, error, refetch } = useQuery(pageQuery(file));
  const components = useMemo(() => componentsFor(file, locale), [file, locale]);
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (data === undefined) return <Loading />;
  return (
    <Suspense key={file} fallback={<Loading />}>
      {languageOf(file) === locale ? null : (
        <Text size="sm" c="dimmed">
          {t('manual.otherLanguage')}
        </Text>
      )}
      <div className={classes.page}>
        <Markdown text={data} lang={languageOf(file)} trusted={components} />
      </div>
      <ScrollToAnchor />
    </Suspense>
  );
};
