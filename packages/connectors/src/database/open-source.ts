import { textSettingsOf } from '@perennial/domain/delivery/migration/plan/encoding-of';
import type { Source, SourceQuery } from '@perennial/domain/delivery/migration/plan/rules';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import { mysqlSource } from './mysql/source.ts';
import type { SourcePort } from './ports.ts';
import { postgresSource } from './postgres/source.ts';
import { withoutAddress } from './postgres/without-address.ts';
import { withQueries } from './query/with-queries.ts';
import { openNamed, type ResolveSecret } from './resolve-connection.ts';
import type { StagingArea } from './staging/area.ts';

type Options = {
  /** Gives files filters and SQL. */
  staging?: StagingArea;
  /** Reads exported sheets as a draft would, where the source's settings leave that open. */
  drafting?: boolean;
  /** For a run that an earlier release began. */
  readsAsBefore?: boolean | undefined;
};

type Open = (source: Source, value: string, options: Options) => Promise<SourcePort>;

const zoneOf = ({ timeZone }: Source) => (timeZone === undefined ? {} : { timeZone });
const encodingOf = ({ encoding }: Source) => (encoding === undefined ? {} : { encoding });
const schemaOf = (source: Source) =>
  isFileSource(source) || source.schema === undefined ? {} : { schema: source.schema };

const clientOf = (source: Source, { readsAsBefore }: Options) => (readsAsBefore ? undefined : zoneOf(source));

const kinds: Record<Source['kind'], Open> = {
  postgres: (source, value) =>
    withoutAddress(value, (connectionString) =>
      postgresSource({ connectionString, ...schemaOf(source), ...textSettingsOf(source), ...zoneOf(source) }),
    ),
  mysql: (source, connectionString, options) =>
    mysqlSource({
      connectionString,
      ...schemaOf(source),
      ...textSettingsOf(source),
      asClient: clientOf(source, options),
    }),
  files: async (source, folder, { drafting }) =>
    (await import('./files/source.ts')).fileSource({
      folder,
      ...encodingOf(source),
      drafting,
      sheets: isFileSource(source) ? source.sheets : undefined,
    }),
  bacpac: async (_, path) => (await import('./bacpac/source.ts')).bacpacSource(path),
};

/** Connects to the plan's source; the caller must close it. Errors never reveal the secret. */
export const openSource = (
  source: Source,
  resolveSecret: ResolveSecret,
  queries: readonly SourceQuery[] = [],
  options: Options = {},
): Promise<SourcePort> =>
  openNamed(
    source.connection,
    isFileSource(source) ? (name) => resolveSecret(name, 'folder') : resolveSecret,
    async (value) => {
      const port = await kinds[source.kind](source, value, options);
      if (!options.staging || !isFileSource(source))
        return withQueries(port, source, value, queries, clientOf(source, options));
      const { stagedSource } = await import('./staging/source.ts');
      return withQueries(
        stagedSource({ port, source, path: value }, options.staging),
        source,
        value,
        queries,
      );
    },
  );
