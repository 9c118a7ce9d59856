import { textSettingsOf } from '@perennial/domain/migration/plan/encoding-of';
import type { Source, SourceQuery } from '@perennial/domain/migration/plan/rules';
import { isFileSource } from '@perennial/domain/migration/plan/source-kind';
import { mysqlSource } from './mysql/source.ts';
import type { SourcePort } from './ports.ts';
import { postgresSource } from './postgres/source.ts';
import { withoutAddress } from './postgres/without-address.ts';
import { withQueries } from './query/with-queries.ts';
import { openNamed, type ResolveSecret } from './resolve-connection.ts';

type Open = (source: Source, value: string) => Promise<SourcePort>;

const zoneOf = ({ timeZone }: Source) => (timeZone === undefined ? {} : { timeZone });
const encodingOf = ({ encoding }: Source) => (encoding === undefined ? {} : { encoding });
const schemaOf = (source: Source) =>
  isFileSource(source) || source.schema === undefined ? {} : { schema: source.schema };

const kinds = {
  postgres: (source, value) =>
    withoutAddress(value, (connectionString) =>
      postgresSource({ connectionString, ...schemaOf(source), ...textSettingsOf(source), ...zoneOf(source) }),
    ),
  mysql: (source, connectionString) =>
    mysqlSource({ connectionString, ...schemaOf(source), ...textSettingsOf(source) }),
  files: async (source, folder) =>
    (await import('./files/source.ts')).fileSource({ folder, ...encodingOf(source) }),
  bacpac: async (_, path) => (await import('./bacpac/source.ts')).bacpacSource(path),
} satisfies Record<Source['kind'], Open>;

/** Connects to the plan's source; the caller must close it. Errors never reveal the secret. */
export const openSource = (
  source: Source,
  resolveSecret: ResolveSecret,
  queries: readonly SourceQuery[] = [],
): Promise<SourcePort> =>
  openNamed(
    source.connection,
    isFileSource(source) ? (name) => resolveSecret(name, 'folder') : resolveSecret,
    async (value) => withQueries(await kinds[source.kind](source, value), source, value, queries),
  );
