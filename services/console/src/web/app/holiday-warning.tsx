/** A banner for users who can import holidays, from 60 days before a calendar's holiday data ends. */
import { Alert } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { calendarsQuery } from '../features/admin/queries.ts';
import { TextLink } from '../parts/links.tsx';
import { useWords } from '../words/lang.tsx';
import { words } from '../words/words.ts';

const said = words({
  until: ['节假日数据仅覆盖至', 'Holiday data only covers dates up to'],
  effect: ['此后的工单截止时间均为暂定。', 'Later due dates are provisional. '],
  import: ['导入节假日安排', 'Import holidays'],
});

export const HolidayWarning = () => {
  const w = useWords(said);
  const { data } = useQuery({ ...calendarsQuery, staleTime: 3_600_000 });
  return data?.items.map(({ id, holidayData }) =>
    holidayData?.expiring ? (
      <Alert key={id} color="orange" role="status" mb="md" title={`${w.until} ${holidayData.endsOn} (${id})`}>
        {w.effect}
        <TextLink to="/admin" search={{ tab: 'calendars' }} size="sm" underline="always">
          {w.import}
        </TextLink>
      </Alert>
    ) : null,
  );
};
