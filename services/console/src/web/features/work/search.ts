/** `show: 'all'` lists all pending approvals instead of the user's own. */
export type WorkSearch = { show?: 'all' };

export const workSearch = ({ show }: Record<string, unknown>): WorkSearch => (show === 'all' ? { show } : {});
