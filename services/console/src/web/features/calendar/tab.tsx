/** Business calendars, each with the holidays of a year to take along, what its last change moved, and the next version from a file. */
import { Anchor, Button, Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { DataTable } from '../../parts/data-table.tsx';
import { Dialog } from '../../parts/dialog.tsx';
import { useLang, useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { calendarsQuery } from '../admin/queries.ts';
import { adminWords } from '../admin/words.ts';
import { useMe } from '../identity/me.ts';
import { LastImpact } from './impact.tsx';
import { CalendarImport } from './import.tsx';

const said = words({
  id: ['编号', 'Id'],
  version: ['版本', 'Version'],
  zone: ['时区', 'Time zone'],
  until: ['节假日数据截至', 'Holiday data until'],
  dates: ['节假日', 'Holidays'],
  none: ['没有日历', 'No calendars'],
  how: [
    '用 perennial calendar import 导入第一个日历。',
    'The first one comes with perennial calendar import.',
  ],
  import: ['导入文件', 'Import a file'],
  impact: ['最近一次影响', 'What moved last'],
});

export const Calendars = () => {
  const w = useWords(said);
  const words = useWords(adminWords);
  const { lang } = useLang();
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
        none={w.none}
        how={w.how}
        columns={[
          [w.id, ({ id }) => id],
          [words.name, ({ name, nameZh }) => (lang === 'zh-CN' ? (nameZh ?? name) : name)],
          [w.version, ({ version }) => version],
          [w.zone, ({ tz }) => tz],
          [w.until, ({ holidayData }) => holidayData?.endsOn],
          [
            w.dates,
            ({ id }) => (
              <Group gap="xs">
                {[year, year + 1].map((one) => (
                  <Anchor
                    key={one}
                    size="sm"
                    download
                    href={`/v1/calendars/${encodeURIComponent(id)}/ics?year=${one}&locale=${lang === 'zh-CN' ? 'zh-CN' : 'en'}`}
                  >
                    {one}.ics
                  </Anchor>
                ))}
              </Group>
            ),
          ],
          [
            words.actions,
            ({ id }) => (
              <Group gap="xs">
                {(['impact', ...(can('calendar.write') ? (['import'] as const) : [])] as const).map(
                  (what) => (
                    <Button
                      key={what}
                      size="xs"
                      variant="default"
                      aria-label={`${w[what]}: ${id}`}
                      onClick={() => setOpen({ id, what })}
                    >
                      {w[what]}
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
        title={open && `${w[open.what]}: ${open.id}`}
        size="xl"
      >
        {open?.what === 'impact' ? <LastImpact id={open.id} /> : null}
        {open?.what === 'import' ? <CalendarImport id={open.id} onClose={close} /> : null}
      </Dialog>
    </>
  );
};
