/** Which approvals are shown: those that wait for the reader, or every one that is open. */
export type WorkSearch = { show?: 'all' };

export const workSearch = ({ show }: Record<string, unknown>): WorkSearch => (show === 'all' ? { show } : {});
