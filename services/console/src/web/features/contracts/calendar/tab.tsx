/** The list of business calendars. */

import { Anchor, Button, Group } from '@mantine/core';
import { localName } from '@perennial/messages/format/name';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useMe } from '../../../api/me.ts';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { Dialog } from '../../../parts/dialog.tsx';
import { LastImpact } from './impact.tsx';
import { CalendarImport } from './import.tsx';
import { calendarsQuery } from './queries.ts';

export const Calendars = () => {
  const t = useT();
  const locale = useLocale();
  const query = useQuery(calendarsQuery);
  const { can } = useMe();
  const [open, setOpen] = useState<{ id: string; what: 'import' | 'impact' }>();
  const close = (): void => setOpen(undefined);
  const year = new Date().getFullYear();
  return (
    <>
      <DataTable
        query={query}
        keyOf={({ id }) => id}
        none={t('calendar.empty')}
        how={t('calendar.emptyHint')}
        columns={[
          [t('common.id'), ({ id }) => id],
          [t('common.name'), (one) => localName(one, locale)],
          [t('common.version'), ({ version }) => version],
          [t('calendar.timeZone'), ({ tz }) => tz],
          [t('calendar.holidaysUntil'), ({ holidayData }) => holidayData?.endsOn],
          [
            t('calendar.holidays'),
            ({ id }) => (
              <Group gap="xs">
                {[year, year + 1].map((one) => (
                  <Anchor
                    key={one}
                    size="sm"
                    download
                    href={`/v1/calendars/${encodeURIComponent(id)}/ics?year=${one}&locale=${locale}`}
                  >
                    {one}.ics
                  </Anchor>
                ))}
              </Group>
            ),
          ],
          [
            t('common.actions'),
            ({ id }) => (
              <Group gap="xs">
                {(['impact', ...(can('calendar.write') ? (['import'] as const) : [])] as const).map(
                  (what) => (
                    <Button
                      key={what}
                      size="xs"
                      variant="default"
                      aria-label={`${t(`calendar.${what}`)}: ${id}`}
                      onClick={() => setOpen({ id, what })}
                    >
                      {t(`calendar.${what}`)}
                    </Button>
                  ),
                )}
              </Group>
            ),
          ],
        ]}
      />
      <Dialog
        opened={open !== undefined}
        onClose={close}
        title={open && `${t(`calendar.${open.what}`)}: ${open.id}`}
        size="xl"
      >
        {open?.what === 'impact' ? <LastImpact id={open.id} /> : null}
        {open?.what === 'import' ? <CalendarImport id={open.id} onClose={close} /> : null}
      </Dialog>
    </>
  );
};
