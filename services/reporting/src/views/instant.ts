import { iso } from '@perennial/domain/time/iso';
export const isoOrNull = (at: number | null): string | null => (at === null ? null : iso(at));
