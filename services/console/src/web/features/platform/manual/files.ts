/** The manual's pages and pictures. The build copies them beside the scripts, so they need no internet. */
import { linksAmong } from './links.ts';

const found = import.meta.glob<string>('../../../../../../../docs/**/*.{md,png}', {
  query: '?url',
  import: 'default',
  eager: true,
});

/** By path within the manual, such as `zh-CN/start/portal.md`. */
export const fileUrls: ReadonlyMap<string, string> = new Map(
  Object.entries(found).map(([path, url]) => [path.replace(/^.*?\/docs\//, ''), url]),
);

export const { allPages, fileOf, targetOf } = linksAmong(fileUrls);
