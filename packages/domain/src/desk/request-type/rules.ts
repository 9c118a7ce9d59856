/** Request types (请求类型): the vendor's own ticket forms, each with custom fields. */
import type { RequestKind, SelectableType } from '../ticket/rules.ts';

export const requestTypeLimits = { types: 50, fields: 20, choices: 50, valueLength: 200 } as const;

export const fieldKinds = ['text', 'number', 'date', 'choice'] as const;

export type CustomField = {
  /** Names the field in the API, filters and exports. Types that share a key share its filter and column. */
  key: string;
  label: string;
  kind: (typeof fieldKinds)[number];
  required: boolean;
  choices?: string[];
};

export type RequestType = {
  no: string;
  name: string;
  description?: string;
  type: SelectableType;
  requestKind?: RequestKind;
  fields: CustomField[];
  active: boolean;
};

/** Stored with its label, so that editing the request type does not change existing tickets. */
export type FieldValue = { key: string; label: string; text: string };

export type CustomValues = {
  /** An imported ticket has only the name. */
  requestType?: { no?: string; name: string };
  fields?: FieldValue[];
};

export type FieldFilter = Pick<FieldValue, 'key' | 'text'>;

/** Parses `key=value`. The value may contain `=`. */
export const parseFieldFilter = (pair: string): FieldFilter => {
  const [key = '', ...rest] = pair.split('=');
  return { key: key.trim(), text: rest.join('=').trim() };
};
