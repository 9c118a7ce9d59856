/** The user's saved sessions, one per intake URL. */
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseJson } from '../json.ts';
import { readIfExists } from './ready-file.ts';

export type SavedSession = { token: string; email: string };

const fileIn = (configDir: string): string => join(configDir, 'sessions.json');

const readAll = (configDir: string): Record<string, SavedSession> =>
  parseJson(readIfExists(fileIn(configDir)) ?? '') ?? {};

const writeAll = (configDir: string, sessions: Record<string, SavedSession>): void => {
  const file = fileIn(configDir);
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  writeFileSync(file, `${JSON.stringify(sessions, null, 2)}\n`, { mode: 0o600 });
  // `mode` above applies only to a new file.
  chmodSync(file, 0o600);
};

/** `intake` is the base URL. */
export const savedSession = (configDir: string | undefined, intake: string): SavedSession | undefined => {
  const all = configDir === undefined ? {} : readAll(configDir);
  return Object.hasOwn(all, intake) ? all[intake] : undefined;
};

export const saveSession = (configDir: string, intake: string, session: SavedSession): void =>
  writeAll(configDir, { ...readAll(configDir), [intake]: session });

export const forgetSession = (configDir: string, intake: string): void => {
  const { [intake]: _, ...others } = readAll(configDir);
  writeAll(configDir, others);
};
