import type { AlertEpisode } from './port.ts';

/** `_id` is `{tenant}/{site}/{fingerprint}/{startedAt}`. */
export type AlertRow = AlertEpisode & { _id: string; tenant: string; expiresAt: Date };
