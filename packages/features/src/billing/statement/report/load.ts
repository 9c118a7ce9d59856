import { invalidField, notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { langParameter } from '@perennial/feature-kit/report/report-file';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import { type LoadedStatement, type StatementKey, statementKey } from '../model.ts';

export const statementInput = statementKey.extend({ lang: langParameter });

export const loadStatement = async (
  { accounts }: Pick<Store, 'accounts'>,
  scope: Scope,
  key: StatementKey,
): Promise<LoadedStatement> => {
  const id = key.no ?? key.contract;
  if (id === undefined) throw invalidField('/contract', 'required', msg('statement.which'));
  const found = await accounts.read(scope, key);
  if (!found) throw notFound(msg('record.notFound', { id }));
  return found;
};
