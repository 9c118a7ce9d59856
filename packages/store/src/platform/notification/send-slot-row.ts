/** Addresses and keys are hashed. */
export type SendSlotRow = {
  _id: string;
  tenant: string;
  sent: { key: string; at: number }[];
  expiresAt: Date;
};
