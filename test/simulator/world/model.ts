/** What the simulator knows by itself. The checkers compare the product with it. */
import type { Mailbox } from './mailbox.ts';
import type { Operation } from './openapi.ts';
import type { WebhookCall } from './webhooks.ts';

export type Person = {
  /** Empty for an address that the register does not list. */
  id: string;
  /** Of an address that was replaced: the id of the person who had it. */
  formerId?: string;
  name: string;
  email: string;
  vendor: Vendor;
  /** Absent for the vendor's staff. */
  customer?: string | undefined;
  /** Sent as X-Forwarded-For, so that people do not share one rate limit. */
  ip: string;
  /** `login`: the address that they sign in with. `usedStep`: the last 30 seconds whose code was used. */
  account?: { login: string; secret: string; usedStep: number } | undefined;
  token?: string | undefined;
  /** Of a contact whom only these sites list. They sign in with a mailed code, and `token` is their cookie. */
  sites?: string[];
  /** The permissions that the product has listed for them. Undefined until it is asked again. */
  may?: string[] | undefined;
  /** The step at which they were deactivated, or lost their last role. */
  goneAt?: number | undefined;
  /** Those that have ended: their first and last steps, and the time of the last. Epoch ms. */
  absences?: { from: number; to: number; endedAt: number }[];
  /** When their address, role or listing last changed, which may end their links. Epoch ms. */
  changedAt?: number;
  /** The person to whom staff have linked this address, and in whose name it then writes. */
  linkedTo?: Person | undefined;
  hasSubscribed?: boolean;
  /** Was ever the customer's owner or one of its contacts. */
  isRepresentative?: boolean;
  /** Was ever the customer's owner, who may see the fee. */
  isOwner?: boolean | undefined;
  isErased?: boolean;
};

export type Ticket = {
  no: string;
  customer: string;
  /** Each site that it was ever filed under. */
  sites: Set<string>;
  /** Each address that was ever its requester's or in its CC. */
  addresses: Set<string>;
  /** The addresses that were taken off its CC, and that nobody has put back. */
  removedCc: Set<string>;
  /** When an address may last have been taken off it. Epoch ms. */
  readdressedAt?: number;
  /** The id of the customer's user who opened it. It follows them to a new address. */
  openedBy?: string;
  /** The ticket into which it was merged or refiled. */
  successor?: Ticket;
  /** When it was refiled, or the ticket into which it had been merged. Epoch ms. */
  refiledAt?: number;
  isFollowUp?: boolean;
  isAlert?: boolean;
  /** An alert that has had no requester's address. It is addressed to the company. */
  isForCompany?: boolean;
  /** Nobody has named its module. */
  lacksModule?: boolean;
  /** The markers of the messages that the product has accepted for it. */
  messages: Set<string>;
  /** Given by the customer, since it was last reopened. */
  rating?: number | undefined;
};

export type Customer = {
  id: string;
  sites: string[];
  /** Nobody has entered what its contract includes. */
  lacksTerms?: boolean;
  /** The amounts of the payments that are not reversed, by their numbers. */
  payments: Map<string, number>;
  /** By the survey's number and the person's address, with a space between them. */
  surveyScores: Map<string, number>;
};

/** `holders` are its creator, and the person as whom it acts. */
export type Key = { name: string; secret: string; holders: Person[]; hasEnded?: boolean };

export type Vendor = {
  id: string;
  people: Person[];
  /** The customers that take part. The others only fill the lists. */
  customers: Customer[];
  modules: string[];
  gatewayKey: string;
  keys: Key[];
  /** The simulator has seen everything that its people did. */
  isTallied: boolean;
  tickets: Map<string, Ticket>;
  /** The paths of the records that have changed since the last round of checks. */
  touched: Set<string>;
};

/** A unique word in a text that somebody has typed, or a fee's unique amount, and who may read it. */
export type Marker = {
  author: Person;
  /** The person in whose name the author wrote. */
  principal?: Person | undefined;
  /** The route and the field. */
  typedInto: string;
  step: number;
  isInternal: boolean;
  /** A fee or a text clause. Of a customer's people, only an owner may read it. */
  isForOwner?: boolean;
  /** Of a text about a site, and about no ticket. */
  site?: string;
  /** Absent if the text is about no particular customer. */
  customers?: string[] | undefined;
  tickets: Ticket[];
};

export const rules = ['readers', 'action', 'unknown', 'figures', 'integrity'] as const;

/** `what` names the kind of fault, and is the same for each of its occurrences. */
export type Fault = { rule: (typeof rules)[number]; what: string; detail: string };

export type World = {
  urls: { intake: string; notification: string; reporting: string; console: string };
  /** The stack's folder, with its logs. */
  dir: string;
  operations: Map<string, Operation>;
  mailbox: Mailbox;
  /** What the customers' webhooks have received, oldest first. */
  webhookCalls: WebhookCall[];
  vendors: Vendor[];
  markers: Map<string, Marker>;
  /** The number of the current step. */
  step: number;
  /** How often each route has returned each status or error code. */
  outcomes: Map<string, Map<string, number>>;
  report: (fault: Fault) => void;
  restartWorker: () => Promise<void>;
};

/** The vendor's administrator, who keeps every role. The checkers read as this person. */
export const founderOf = ({ id, people: [founder] }: Vendor): Person => {
  if (!founder) throw new Error(`The vendor ${id} has no people`);
  return founder;
};

export const personWith = ({ vendors }: World, email: string): Person | undefined =>
  vendors.flatMap(({ people }) => people).find((one) => one.email === email.toLowerCase());

export const withSuccessors = (ticket: Ticket): Ticket[] => [
  ticket,
  ...(ticket.successor ? withSuccessors(ticket.successor) : []),
];

/** The first ticket number in a text. */
export const ticketIn = (text: string): string | undefined => /T-\d+/.exec(text)?.[0];

export const newVendor = (id: string): Vendor => ({
  id,
  people: [],
  customers: [],
  modules: [],
  gatewayKey: '',
  keys: [],
  isTallied: true,
  tickets: new Map(),
  touched: new Set(),
});

export const newCustomer = (id: string, sites: string[]): Customer => ({
  id,
  sites,
  payments: new Map(),
  surveyScores: new Map(),
});

let people = 0;

export const addPerson = (
  vendor: Vendor,
  facts: Pick<Person, 'id' | 'name' | 'email' | 'customer'>,
): Person => {
  people += 1;
  const person = { ...facts, vendor, ip: `10.9.${people >> 8}.${people & 255}` };
  vendor.people.push(person);
  return person;
};
