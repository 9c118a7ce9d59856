import type { Coverage } from '../../site-data/coverage.ts';
import type { MayChange, SiteData } from '../../site-data/rules.ts';
import { mergeNames, namesIn } from './names.ts';

export type DataScope = { data: SiteData | undefined; coverage: Coverage };

/** What a comparison may find. */
export type Expectation = DataScope & {
  /** After a `restore`, nothing may differ. */
  after: 'upgrade' | 'undo' | 'restore';
  /** What the release and the plan declare. */
  written: MayChange;
  /** The same, with the rehearsal's draft. */
  declared: MayChange;
  /** In a rehearsal: the differences that become the draft. `schema` includes configuration files. */
  drafts?: 'all' | 'schema';
  /** In a scratch copy: the release declares a migration, or the plan only has a step for one. */
  migration?: 'declared' | 'possible';
};

export const declaresSchema = ({ objects, definitions }: MayChange): boolean =>
  (objects ?? definitions) !== undefined;

/** `database` is undefined for the site's own. */
export const localNames = (
  { coverage }: DataScope,
  names: MayChange | undefined,
  database: string | undefined,
): MayChange => namesIn(names, database ?? coverage.databases[0]);

/** A declaration that says nothing of the schema says nothing of configuration files either. */
export const declaredFiles = ({ declared, drafts, coverage }: Expectation): string[] => {
  const isOpen = drafts ? drafts === 'schema' : !declaresSchema(declared);
  return [...(declared.files ?? []), ...(isOpen ? coverage.files : [])];
};

/** An `undo` puts deleted rows back under new keys. Compared with the upgraded data, it also removes what was added. */
export const whenUndone = (declared: MayChange, isFromUpgraded: boolean): MayChange => {
  const { rowsAdded = [], rowsDeleted, rowsReplaced = [], definitions } = declared;
  const removals = { tables: [...rowsAdded, ...rowsReplaced], objects: definitions };
  return mergeNames(declared, { rowsReplaced: rowsDeleted }, isFromUpgraded ? removals : {});
};
