type Round = { applied: number; lagMs: number };

const maxExtraRounds = 4;

/**
 * A round reads rows as they are now, so a row may refer to a parent that changed after the round began. The target refuses
 * it until the next round. This repeats the round while the number of refused rows changes, so that only lasting refusals
 * reach a person.
 */
export const untilSettled = async (
  round: () => Promise<Round>,
  countRefused: () => Promise<number>,
): Promise<Round> => {
  const total = await round();
  let before = 0;
  for (let extra = 0; extra < maxExtraRounds; extra++) {
    const refused = await countRefused();
    if (refused === 0 || refused === before) break;
    before = refused;
    total.applied += (await round()).applied;
  }
  return total;
};
