/** The largest file that a ticket takes, through any door. */
export const attachmentBytes = 25 * 1024 * 1024;
