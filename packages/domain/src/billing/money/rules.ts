/** Minor units (fen, cents) of an ISO 4217 currency. */
export type Money = { currency: string; amount: number };
