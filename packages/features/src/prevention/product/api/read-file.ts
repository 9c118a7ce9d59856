import { scriptsIn } from '@perennial/domain/delivery/upgrade/plan/scripts';
import { type FieldFault, invalid } from '@perennial/domain/errors';
import { withLines } from '@perennial/domain/input/yaml/with-lines';
import { readFileBody } from '@perennial/feature-kit/http/read-file';
import { msg } from '@perennial/messages/message';
import { decodeText } from '@perennial/tabular/decode';
import type { Context } from 'hono';
import { checkSyntax } from '../actions/syntax.ts';
import type { Product } from '../records.ts';
import { readProduct } from '../rules/read.ts';

const faultsIn = (value: unknown): FieldFault[] => {
  const read = readProduct(value);
  return 'faults' in read ? read.faults : [];
};

/** @throws DomainError `request.invalid` with the line and cause of each error. */
export const readProductBody = async (
  c: Context,
  encoding?: string,
): Promise<Pick<Product, 'file' | 'text'>> => {
  const { value, lineOf } = await readFileBody(c, { encoding, check: faultsIn });
  const read = readProduct(value);
  if ('faults' in read) throw invalid(withLines(read.faults, lineOf));
  const faults: FieldFault[] = [];
  for (const { path, text } of scriptsIn(read.file)) {
    const syntax = await checkSyntax(text);
    if (syntax.state === 'invalid')
      faults.push({ path, code: 'syntax', ...msg('product.syntax', { detail: syntax.detail }) });
  }
  if (faults.length > 0) throw invalid(withLines(faults, lineOf));
  return { file: read.file, text: decodeText(new Uint8Array(await c.req.arrayBuffer()), encoding) };
};
