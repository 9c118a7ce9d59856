import type { z } from 'zod';

export type Json = z.core.util.JSONType;
export type JsonObject = { [name: string]: Json };

export const isObject = (value: Json | undefined): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Undefined unless `value` is an object with a string in that field. */
export const textAt = (value: Json | undefined, name: string): string | undefined => {
  const field = isObject(value) ? value[name] : undefined;
  return typeof field === 'string' ? field : undefined;
};

/** Every string in `value`, with the name of its field. The items of a list have the list's name. */
export const stringsIn = (value: Json | undefined, field = ''): { field: string; text: string }[] => {
  if (typeof value === 'string') return [{ field, text: value }];
  if (Array.isArray(value)) return value.flatMap((item) => stringsIn(item, field));
  return isObject(value) ? Object.entries(value).flatMap(([name, item]) => stringsIn(item, name)) : [];
};
