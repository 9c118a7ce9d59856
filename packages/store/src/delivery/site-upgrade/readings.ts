/** A site's checksums and coverage in an upgrade. They are kept for good, because a rollback may come long after it. */
import type { FixedCoverage } from '@perennial/domain/delivery/site-survey/model';
import type { DataReading, ReadingName } from '@perennial/domain/delivery/upgrade/data/reading';
import type { StoreContext } from '../../core/context.ts';
import { packJson, unpackJson } from '../../core/packed-json.ts';
import type { SiteOf } from './port.ts';
import { siteKey } from './row.ts';

const readingKey = ({ tenant, upgrade, site }: SiteOf, name: string): string =>
  `${siteKey(tenant, upgrade, site)}/${name}`;

export const dataReadings = ({ rows }: StoreContext) => {
  const put = async (of: SiteOf, name: string, value: unknown): Promise<void> => {
    const row = { tenant: of.tenant, gzip: packJson(value) };
    await rows.dataReadings.replaceOne({ _id: readingKey(of, name) }, row, { upsert: true });
  };
  const get = async <T>(of: SiteOf, name: string): Promise<T | undefined> => {
    const row = await rows.dataReadings.findOne({ _id: readingKey(of, name) }, { promoteBuffers: true });
    return row ? unpackJson(row.gzip) : undefined;
  };
  return {
    readings: {
      put: (of: SiteOf, name: ReadingName, reading: DataReading): Promise<void> => put(of, name, reading),
      get: (of: SiteOf, name: ReadingName): Promise<DataReading | undefined> => get(of, name),
    },
    coverage: {
      put: (of: SiteOf, fixed: FixedCoverage): Promise<void> => put(of, 'coverage', fixed),
      get: (of: SiteOf): Promise<FixedCoverage | undefined> => get(of, 'coverage'),
    },
  };
};
