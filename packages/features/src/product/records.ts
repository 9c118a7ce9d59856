import type { RecordType, StoredRecord } from '@perennial/domain/record/define';
import { product as en } from '@perennial/messages/en/records/product';
import { product as zhCN } from '@perennial/messages/zh-CN/records/product';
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
  labels: {
    'en': { singular: en[`${name}.singular`], plural: en[`${name}.plural`] },
    'zh-CN': { singular: zhCN[`${name}.singular`], plural: zhCN[`${name}.plural`] },
  },
  isOpen: () => name === 'product',
});

export const product = recordType('product');

/** A version that has been replaced. Its id is `{product}@{version}`. */
export const productVersion = recordType('product-version');

export const records = { products: product, productVersions: productVersion };
