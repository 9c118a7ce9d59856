import type { FileSource, Source } from './rules.ts';

export const sourceKinds = ['postgres', 'mysql', 'files', 'bacpac'] as const;

/** Exported files have no SQL, no change capture and no freeze, and take no writes. */
export const isFileKind = (kind: Source['kind']): kind is FileSource['kind'] =>
  kind === 'files' || kind === 'bacpac';

export const isFileSource = (source: Source): source is FileSource => isFileKind(source.kind);
