/** The id of the entries that move a prepayment from one contract to another. */
export const transferId = (payment: string): string => `${payment}/transfer`;

export const isTransfer = ({ id }: { id: string }): boolean => id.endsWith('/transfer');
