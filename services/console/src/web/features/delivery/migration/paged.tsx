/** A run may have 2,000 tables, and several checks of each. */

import { Pagination } from '@mantine/core';
import { maxListedTables as perPage } from '@perennial/domain/delivery/migration/progress/notable';
import { type ReactNode, useState } from 'react';
import { useT } from '../../../i18n/hooks.ts';

/** `pager` is null where everything fits on one page. */
export const usePaged = <T,>(all: readonly T[]): { shown: readonly T[]; pager: ReactNode } => {
  const t = useT();
  const [chosen, setPage] = useState(1);
  const total = Math.max(1, Math.ceil(all.length / perPage));
  const page = Math.min(chosen, total);
  const labelOf = (number: number) => ({ 'aria-label': t('common.page', { page: number }) });
  return {
    shown: all.slice((page - 1) * perPage, page * perPage),
    pager:
      total === 1 ? null : (
        <Pagination
          size="sm"
          total={total}
          value={page}
          onChange={setPage}
          withControls={false}
          getItemProps={labelOf}
        />
      ),
  };
};
