/** What an amendment changes, clause by clause. */

import { Table } from '@mantine/core';
import type { FieldChange } from '@perennial/client/client';
import { type DiffContext, diffRows } from '@perennial/compose/contract-diff/rows';
import { setupMessages } from '@perennial/messages/platform/setup';
import { useQuery } from '@tanstack/react-query';
import { useNameOf } from '../../../../api/directory.ts';
import { useLocale, useMessages, useT } from '../../../../i18n/hooks.ts';
import { calendarsQuery } from '../../calendar/index.ts';

type Props = Pick<DiffContext, 'currency' | 'feeTerms' | 'creditClauses'> & { diff: readonly FieldChange[] };

export const ContractDiff = ({ diff, ...terms }: Props) => {
  const [t, s] = [useT(), useMessages(setupMessages)];
  const calendars = useQuery(calendarsQuery).data?.items ?? [];
  const body = diffRows(diff, { ...terms, calendars, locale: useLocale(), nameOf: useNameOf() });
  return (
    <Table
      fz="sm"
      style={{ overflowWrap: 'anywhere' }}
      data={{ head: [s('terms.clause'), t('registerImport.old'), t('registerImport.new')], body }}
    />
  );
};
