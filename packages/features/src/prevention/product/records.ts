import { labelsOf, type RecordType, type StoredRecord } from '@perennial/domain/platform/record/define';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import type { ProductFile } from './model.ts';

export type Product = StoredRecord & {
  id: string;
  version: number;
  /** SHA-256 of `file`, so comments and layout do not count. */
  hash: string;
  file: ProductFile;
  /** The file as its author wrote it. */
  text: string;
  savedAt: number;
  savedBy: string;
};

const recordType = (name: 'product' | 'product-version'): RecordType<Product> => ({
  name,
  path: `${name}s`,
  idField: 'id',
  title: 'id',
  fields: {},
  permissions: { read: 'product.read', write: 'product.write' },
  labels: labelsOf(name, en, zhCN),
  isOpen: () => name === 'product',
});

export const product = recordType('product');

/** A version that has been replaced. Its id is `{product}@{version}`. */
export const productVersion = recordType('product-version');

export const records = { products: product, productVersions: productVersion };
