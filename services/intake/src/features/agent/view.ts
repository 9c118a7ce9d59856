import { isoIn } from '@perennial/domain/calendar/iso';
import type { SiteAgent } from '@perennial/store/ports';

const iso = isoIn('Asia/Shanghai');

export const tag = 'Site agents';

export const agentView = ({ id, site, customer, createdAt, revokedAt, seenAt }: SiteAgent) => ({
  ...{ id, site, customer, createdAt: iso(createdAt) },
  ...(seenAt === undefined ? {} : { seenAt: iso(seenAt) }),
  ...(revokedAt === undefined ? {} : { revokedAt: iso(revokedAt) }),
});
