/**
 * Checks target table features that interfere with a load: inheritance, rewrite rules and deferred triggers.
 */

import { msg } from '@perennial/messages/message';
import type { TableInfo } from '../schema-info/rules.ts';
import { error, warning } from './find.ts';
import type { Finding } from './rules.ts';

/** Reads and deletes on the parent would also affect the inheriting tables. */
const inheritedFindings = ({ name, children = [] }: TableInfo, path: string): Finding[] =>
  children.length === 0
    ? []
    : [
        error(
          path,
          'inherited',
          msg('target.inherited', { children, name }),
          msg('remedy.noInherit', {
            statements: children.map((child) => `ALTER TABLE "${child}" NO INHERIT "${name}"`).join('; '),
          }),
        ),
      ];

const rewriteFindings = ({ name, rewrites = [] }: TableInfo, path: string): Finding[] =>
  rewrites.length === 0
    ? []
    : [
        error(
          path,
          'rewrites',
          msg('target.rewriteRules', { name, rules: rewrites }),
          msg('remedy.dropRules'),
        ),
      ];

/** Chunks commit separately, so a deferred trigger may see only some of the related rows. */
const lateFindings = ({ name, lateTriggers = [] }: TableInfo, path: string): Finding[] =>
  lateTriggers.map((trigger) =>
    warning(
      path,
      'trigger',
      msg('target.deferredTrigger', { trigger, name }),
      msg('remedy.disableTrigger', { name, trigger }),
    ),
  );

export const tableFeatureFindings = (table: TableInfo, path: string): Finding[] => [
  ...inheritedFindings(table, path),
  ...rewriteFindings(table, path),
  ...lateFindings(table, path),
];
