/** A banner for users who can import holidays, from 60 days before a calendar's holiday data ends. */

import { Alert } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { calendarsQuery } from '../features/contracts/calendar/queries.ts';
import { useT } from '../i18n/hooks.ts';
import { TextLink } from '../parts/links.tsx';

export const HolidayWarning = () => {
  const t = useT();
  const { data } = useQuery({ ...calendarsQuery, staleTime: 3_600_000 });
  return data?.items.map(({ id, holidayData }) =>
    holidayData?.expiring ? (
      <Alert
        key={id}
        color="orange"
        role="status"
        mb="md"
        title={t('holidayWarning.title', { calendar: id, date: holidayData.endsOn })}
      >
        {t('holidayWarning.effect')}{' '}
        <TextLink to="/admin" search={{ tab: 'calendars' }} size="sm" underline="always">
          {t('holidayWarning.import')}
        </TextLink>
      </Alert>
    ) : null,
  );
};
