import { escapeRegExp } from '@perennial/domain/text/escape-regexp';

export type LookupQuery = {
  text?: string | undefined;
  customer?: string | undefined;
  site?: string | undefined;
  limit: number;
};

/** A filter for rows that contain `text`, in any case, at one of the `paths` below `field`. */
export const containing = (text: string | undefined, field: string, paths: readonly string[]): object => {
  if (text === undefined) return {};
  const pattern = new RegExp(escapeRegExp(text), 'i');
  return { $or: paths.map((path) => ({ [`${field}.${path}`]: pattern })) };
};
