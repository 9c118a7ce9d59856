/** What an amendment changes, clause by clause. */
import { Table } from '@mantine/core';
import type { FieldChange } from '@perennial/client/client';
import { type DiffContext, diffRows } from '@perennial/compose/contract-diff/rows';
import { setupMessages } from '@perennial/messages/setup';
import { useNameOf } from '../../../api/directory.ts';
import { useLocale, useMessages, useT } from '../../../i18n/hooks.ts';

type Props = Pick<DiffContext, 'currency' | 'feeTerms'> & { diff: readonly FieldChange[] };

export const ContractDiff = ({ diff, ...terms }: Props) => {
  const [t, s] = [useT(), useMessages(setupMessages)];
  const body = diffRows(diff, { ...terms, locale: useLocale(), nameOf: useNameOf() });
  return (
    <Table
      fz="sm"
      style={{ overflowWrap: 'anywhere' }}
      data={{ head: [s('terms.clause'), t('registerImport.old'), t('registerImport.new')], body }}
    />
  );
};
