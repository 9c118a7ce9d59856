import { labelsOf, type RecordType, type StoredRecord } from '@perennial/domain/platform/record/define';
import type { Bilingual, RequirementSpec } from '@perennial/domain/quality/requirement/rules';
import type { TestCase } from './junit/rules.ts';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';

export type Requirement = StoredRecord & {
  id: string;
  product: string;
  spec: RequirementSpec;
  retired?: { at: number; reason: string } | undefined;
};

/** Its id is `{product}`, or `{product}@{customer}`. It has no text once that was removed. */
export type IntendedUse = StoredRecord & { id: string; product: string; text?: Bilingual | undefined };

/** One JUnit file of a release. It never changes. */
export type TestReport = StoredRecord & {
  id: string;
  /** `erp@1.3.0` */
  release: string;
  /** The order of the release's uploads, from 1. */
  position: number;
  file: { name: string; sha256: string };
  uploadedBy: string;
  cases: TestCase[];
};

const common = <R extends StoredRecord>(
  name: 'requirement' | 'intended-use' | 'test-report',
): RecordType<R> => ({
  name,
  path: `${name}s`,
  idField: 'id',
  title: 'id',
  fields: {},
  indexes: ['product'],
  permissions: { read: 'requirement.read', write: 'requirement.write' },
  labels: labelsOf(name, en, zhCN),
  isOpen: () => false,
});

const requirements: RecordType<Requirement> = common('requirement');
const intendedUses: RecordType<IntendedUse> = common('intended-use');
const testReports: RecordType<TestReport> = { ...common('test-report'), indexes: ['release'] };

export const records = { requirements, intendedUses, testReports };
