/** Finds the part of a form that shows a part of its file. */

/** `name` is a dotted path in the file. */
export type Place = { name: string; label: string };

const pointerOf = ({ name }: Place): string => `/${name.replaceAll('.', '/')}/`;

/** The field that contains the JSON pointer, or else the first field below it. */
export const placeAt = (places: readonly Place[], path: string): Place | undefined =>
  places.find((place) => `${path}/`.startsWith(pointerOf(place))) ??
  places.find((place) => path !== '' && pointerOf(place).startsWith(`${path}/`));

/** The field of a key that a message quotes, such as `freezeMs`. Too many things have a `name` to tell which is meant. */
export const placeOfKey = (places: readonly Place[], key: string): Place | undefined =>
  key === 'name' ? undefined : places.find(({ name }) => `.${name}.`.includes(`.${key}.`));
