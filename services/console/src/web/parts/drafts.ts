/** Unsent text, kept in this browser until it is sent or its author signs out. */
import { useCallback, useMemo, useSyncExternalStore } from 'react';

const prefix = 'perennial-draft/';
const listeners = new Set<() => void>();

/** Holds the drafts that did not fit into local storage, so that typing goes on when it is full. */
const overflow = new Map<string, string>();

const subscribe = (listener: () => void): (() => void) => {
  listeners.add(listener);
  // Another tab may edit the same draft.
  addEventListener('storage', listener);
  return () => {
    listeners.delete(listener);
    removeEventListener('storage', listener);
  };
};

const read = (key: string): string | null => overflow.get(key) ?? localStorage.getItem(key);

const write = (key: string, json: string | undefined): void => {
  overflow.delete(key);
  localStorage.removeItem(key);
  if (json !== undefined)
    try {
      localStorage.setItem(key, json);
    } catch {
      overflow.set(key, json);
    }
  for (const listener of listeners) listener();
};

const parse = <T>(json: string | null): T | undefined => (json === null ? undefined : JSON.parse(json));

/** `edit` gets the latest draft, and returns undefined to delete it. */
export const useStoredDraft = <T>(name: string) => {
  const key = prefix + name;
  const json = useSyncExternalStore(subscribe, () => read(key));
  const update = useCallback(
    (edit: (draft: T | undefined) => T | undefined) => write(key, JSON.stringify(edit(parse<T>(read(key))))),
    [key],
  );
  return [useMemo(() => parse<T>(json), [json]), update] as const;
};

export const readDraft = <T>(name: string): T | undefined => parse<T>(read(prefix + name));

/** Undefined deletes the draft. */
export const writeDraft = (name: string, draft: object | undefined): void =>
  write(prefix + name, JSON.stringify(draft));

/** Deletes the drafts whose names start with `start`. */
export const clearDrafts = (start = ''): void => {
  for (const key of [...Object.keys(localStorage), ...overflow.keys()])
    if (key.startsWith(prefix + start)) write(key, undefined);
};
