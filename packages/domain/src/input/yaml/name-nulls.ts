import { isScalar, type parseDocument, visit } from 'yaml';

/** Keys are text: `{ null: … }` is written without quotes like any other. */
export const nameNulls = (doc: ReturnType<typeof parseDocument>): void =>
  visit(doc, {
    Pair: (_, { key }) => {
      if (isScalar(key) && key.value === null && key.source) key.value = key.source;
    },
  });
