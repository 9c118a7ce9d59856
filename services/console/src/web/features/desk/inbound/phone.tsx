import { useQuery } from '@tanstack/react-query';
import { lazy } from 'react';
import { summaryQuery } from './queries.ts';

const LiveCalls = lazy(async () => ({ default: (await import('./live-calls.tsx')).LiveCalls }));

/** Loads and polls nothing for a vendor without a phone system. */
export const Phone = () => (useQuery(summaryQuery).data?.hasPhone ? <LiveCalls /> : null);
