import { randomBytes } from 'node:crypto';
import type { StoreContext } from '../../core/context.ts';
import type { Ceremony } from './port.ts';

/** How long a person may take to touch the device; ms. */
const ceremonyMs = 300_000;

/** Challenges of registering and signing in, random and taken once; a signature's is the hash of its manifest. */
export const ceremonyRepository = ({ rows, now }: StoreContext) => ({
  /** Answers 32 random bytes, base64url. */
  async begin(purpose: Ceremony['purpose'], account?: string): Promise<string> {
    const challenge = randomBytes(32).toString('base64url');
    await rows.ceremonies.insertOne({
      _id: challenge,
      purpose,
      ...(account === undefined ? {} : { account }),
      expiresAt: new Date(now() + ceremonyMs),
    });
    return challenge;
  },
  /** Once, within five minutes. */
  async take(challenge: string): Promise<Ceremony | undefined> {
    const row = await rows.ceremonies.findOne({ _id: challenge });
    // Who deletes it has it: of two at once one.
    const { deletedCount } = await rows.ceremonies.deleteOne({ _id: challenge });
    if (!row || deletedCount !== 1 || row.expiresAt.getTime() <= now()) return undefined;
    const { purpose, account } = row;
    return { purpose, ...(account === undefined ? {} : { account }) };
  },
});
