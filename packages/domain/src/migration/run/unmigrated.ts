/** The finding of a rollback that names the tables and columns outside the plan in which something was entered. */
export const unmigratedFinding = 'L0.back.unmigrated';

/** In characters. Its signers must see the whole list, so it may be longer than other findings. */
export const maxUnmigratedList = 1_200;
