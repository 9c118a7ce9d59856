export const icon = { 'size': 16, 'stroke': 1.75, 'aria-hidden': true } as const;

/** Mantine's orange alert is too loud in the dark scheme. */
export const noticeBackground = 'light-dark(#fff1df, #3a2a19)';
