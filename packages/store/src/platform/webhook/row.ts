export type SealedSecret = {
  /** 1 for the first. */
  rev: number;
  wrapped: string;
  /** Replaced, and still signed with until then; newest first. */
  earlier: Earlier[];
};

export type Earlier = { wrapped: string /** Epoch ms. */; until: number };
