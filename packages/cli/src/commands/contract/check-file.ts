import { usage } from '@perennial/cli-kit/failure';
import type { NamedFile } from '@perennial/cli-kit/http/send';
import { locale } from '@perennial/cli-kit/language';
import { labelled } from '@perennial/cli-kit/output/format';
import { checkContract, contractFaults } from '@perennial/domain/contracts/contract/check';
import { withLines } from '@perennial/domain/input/yaml/with-lines';
import { localize } from '@perennial/messages/localize';
import { decodeText } from '@perennial/tabular/decode';
import { parseDocument } from '@perennial/tabular/document';
import { TableError } from '@perennial/tabular/error';

export type FileOptions = { encoding?: string; dateOrder?: 'dmy' | 'mdy' };

const textOf = ({ name, bytes }: NamedFile, encoding: string | undefined): string => {
  try {
    return decodeText(bytes, encoding);
  } catch (error) {
    throw error instanceof TableError ? usage(labelled(name, localize(error.text, locale()))) : error;
  }
};

export const checkFile = (
  file: NamedFile,
  { encoding, dateOrder }: FileOptions = {},
): ReturnType<typeof checkContract> => {
  const json = file.type === 'application/json';
  const document = parseDocument(textOf(file, encoding), { json, check: contractFaults, dateOrder });
  if ('errors' in document) return document;
  const checked = checkContract(document.value);
  return 'errors' in checked ? { errors: withLines(checked.errors, document.lineOf) } : checked;
};
