import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto';

/** A password as PostgreSQL stores it (RFC 5803), with one iteration instead of the 4,096 that each login would repeat. */
export const quickVerifier = (password: string): string => {
  const salt = randomBytes(16);
  const salted = pbkdf2Sync(password, salt, 1, 32, 'sha256');
  const keyOf = (name: string): Buffer => createHmac('sha256', salted).update(name).digest();
  const storedKey = createHash('sha256').update(keyOf('Client Key')).digest('base64');
  return `SCRAM-SHA-256$1:${salt.toString('base64')}$${storedKey}:${keyOf('Server Key').toString('base64')}`;
};
