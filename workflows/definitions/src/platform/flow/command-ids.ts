/** The ids of the commands that a state has applied, so that a repeated command changes nothing. */
export type Commanded = { commandIds: string[] };

/** How many ids are carried over continue-as-new. */
const remembered = 256;

export const remember = (state: Commanded, { id }: { id: string }): void => {
  state.commandIds = [...state.commandIds, id].slice(-remembered);
};

export const isApplied = ({ commandIds }: Commanded, { id }: { id: string }): boolean =>
  commandIds.includes(id);

type Reduced = Partial<Commanded> & { record: { seq: number }; events: { commandId?: string }[] };

/** If a reducer has applied a command, marks its last event, so that the store records the id with the events. */
export const withCommandId = <S extends Reduced>(before: S, after: S): S => {
  const commandId = after.commandIds?.at(-1);
  if (commandId === before.commandIds?.at(-1) || after.record.seq === before.record.seq) return after;
  const last = after.events.at(-1);
  return {
    ...after,
    events: after.events.map((event) => (event === last ? { ...event, commandId } : event)),
  };
};
