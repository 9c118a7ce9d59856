export type SignedTarget = {
  url: string;
  /** What a message is signed with: the secret of now, then those replaced a short while ago. At least one. */
  secrets: [string, ...string[]];
};

export type NewSecret = {
  /** Shown this once. */
  secret: string;
  /** Epoch ms until which messages are signed with the one before as well; absent where that ended at once. */
  earlierUntil?: number;
};
