/** Who must read a controlled document, or take a course. */

export const allCustomers = '*';

/** A rule, not a list: people who join later are in it too. */
export type Audience = {
  /** The vendor's own people. */
  staff: boolean;
  /** Their people. `*` stands for every customer. */
  customers: string[];
  /** Narrows `staff` and `customers` to the people who have one of these roles. */
  roles: string[];
  /** Added whatever their customer and roles. */
  people: string[];
};

/** `roles` are those of the register and of the grants in force. */
export type Member = {
  id: string;
  name: string;
  customer?: string | undefined;
  roles: string[];
  deactivatedAt?: string | undefined;
};

export const coversCustomer = ({ customers }: Audience, customer: string): boolean =>
  customers.includes(customer) || customers.includes(allCustomers);

export const isInAudience = (audience: Audience, { id, customer, roles, deactivatedAt }: Member): boolean => {
  if (deactivatedAt !== undefined) return false;
  if (audience.people.includes(id)) return true;
  const belongs = customer === undefined ? audience.staff : coversCustomer(audience, customer);
  return belongs && (audience.roles.length === 0 || audience.roles.some((role) => roles.includes(role)));
};

/** When a document or course applied to one person. It answers questions about past dates, after roles have changed. */
export type Assignment = {
  tenant: string;
  /** `{item}/{person}` */
  id: string;
  /** A document's number or a course's id. */
  item: string;
  person: string;
  customer?: string;
  /** Half-open, in order. */
  periods: { from: number; to?: number }[];
  /** The last notification, and the due date that it named. */
  notified?: { at: number; about: string };
  openedAt: number;
  rev: number;
};

export const periodAt = ({ periods }: Assignment, at: number): Assignment['periods'][number] | undefined =>
  periods.find(({ from, to = Infinity }) => from <= at && at < to);

/** The documents and courses that a release or a regulation change affects. */
export type Affects = { documents: string[]; courses: string[] };

/** A controlled document or course that the change affects, and everybody who must read or take it again. */
export type AffectedItem = {
  kind: 'document' | 'course';
  id: string;
  title: string;
  owner: string;
  state: (typeof affectedStates)[number];
  /** The revision or version that answers the change. */
  revision?: number | undefined;
  people: {
    person: string;
    name: string;
    customer?: string | undefined;
    doneAt?: number | undefined;
    dueOn?: string | undefined;
  }[];
};

export const affectedStates = ['open', 'updated', 'unchanged', 'withdrawn'] as const;
