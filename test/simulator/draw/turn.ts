/** The situation in which the next step is drawn. */
import type { Step } from '../steps.ts';
import type { Mail } from '../world/mailbox.ts';
import type { Vendor, World } from '../world/model.ts';
import type { Dice } from './dice.ts';

export type Turn = { world: World; dice: Dice; vendor: Vendor };
export type Draw = (turn: Turn) => Promise<Step | undefined> | Step | undefined;

/** One of the newest mails that pass the test, with its recipient. */
export const recentMail = async ({ world, dice, vendor }: Turn, test: (mail: Mail) => boolean) => {
  const received = (await world.mailbox.all())
    .filter(test)
    .flatMap((mail) =>
      vendor.people.filter(({ email }) => mail.to.includes(email)).map((person) => ({ mail, person })),
    );
  return dice.pick(received.slice(-12));
};
