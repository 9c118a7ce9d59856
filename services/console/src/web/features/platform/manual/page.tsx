/** The manual: one of its pages, or the results of a search. */
import { Button, Group, Stack, TextInput } from '@mantine/core';
import { getRouteApi } from '@tanstack/react-router';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import { TextLink } from '../../../parts/links.tsx';
import { maxTextLength } from '../../../parts/search.ts';
import { fileOf } from './files.ts';
import { contentsPage } from './links.ts';
import { Reader } from './reader.tsx';
import { Results } from './results.tsx';

const { useParams, useSearch, useNavigate } = getRouteApi('/manual/$');

/** The Chinese list of pages follows that language's README, in one file. */
const contentsAnchors = { 'en': '', 'zh-CN': '使用手册' };

export const ManualPage = () => {
  const [t, locale, navigate] = [useT(), useLocale(), useNavigate()];
  const { _splat: page } = useParams();
  const { q, in: language = locale } = useSearch();
  return (
    <Stack maw={920} mx="auto">
      <form action={(form) => void navigate({ search: { q: String(form.get('q')) } })}>
        <Group gap="xs" wrap="nowrap">
          <TextLink
            to="/manual/$"
            params={{ _splat: contentsPage }}
            hash={contentsAnchors[locale]}
            size="sm"
            mr="xs"
          >
            {t('manual.contents')}
          </TextLink>
          <TextInput
            key={q}
            type="search"
            name="q"
            flex={1}
            defaultValue={q}
            maxLength={maxTextLength}
            aria-label={t('manual.search')}
            placeholder={t('manual.search')}
          />
          <Button type="submit" variant="default">
            {t('manual.submit')}
          </Button>
        </Group>
      </form>
      {q ? <Results query={q} /> : <Reader file={fileOf(page || contentsPage, language)} />}
    </Stack>
  );
};
