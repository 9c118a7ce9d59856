import type { NamedList, SiteList } from '@perennial/domain/delivery/site-survey/model';
import { type Message, msg } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import type { Locale } from '@perennial/messages/translate';
import { sitesText } from './words.ts';

const maxLines = 6;

/** States a finding that all sites share once, and any other with its sites. The plan's warnings have them site by site. */
export const listLines = (
  lists: readonly NamedList[],
  linesOf: (list: SiteList) => Message[],
  locale: Locale,
): string[] => {
  const all = lists.flatMap(({ site, list }) =>
    linesOf(list).map((line) => ({ site, text: findingIn(locale, line, 'console') })),
  );
  const lines = [...Map.groupBy(all, ({ text }) => text)].map(([finding, same]) => {
    const site = sitesText(
      same.map((one) => one.site),
      locale,
    );
    return same.length === lists.length ? finding : findingIn(locale, msg('coverage.at', { site, finding }));
  });
  const count = lines.length - maxLines;
  return count > 1
    ? [...lines.slice(0, maxLines), findingIn(locale, msg('coverage.more', { count }))]
    : lines;
};
