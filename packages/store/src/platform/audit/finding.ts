/** An integrity violation. `what` is an event id or a part of the log. */
export class Finding extends Error {
  readonly what: string;
  readonly why: string;

  constructor(what: string, why: string) {
    super(`${what}: ${why}`);
    this.name = 'Finding';
    this.what = what;
    this.why = why;
  }
}
