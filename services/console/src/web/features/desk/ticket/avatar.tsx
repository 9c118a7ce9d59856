import type { CSSProperties } from 'react';
import classes from './avatar.module.css';

/** The last character of a Chinese name, or the initials of another. */
const initialsOf = (name: string): string => {
  const words = name.trim().split(/\s+/);
  const [first = ''] = words;
  if (/^\p{Script=Han}/u.test(first)) return first.match(/\p{Script=Han}/gu)?.at(-1) ?? '';
  return words
    .slice(0, 2)
    .map(([letter = '']) => letter.toUpperCase())
    .join('');
};

const hueOf = (name: string): number =>
  [...name].reduce((sum, c) => (sum * 31 + (c.codePointAt(0) ?? 0)) % 360, 7);

/** Decorative: the name is always written next to it. */
export const Avatar = ({ name, size = 28 }: { name: string; size?: number }) => (
  <span
    aria-hidden
    className={classes.avatar}
    data-initials={initialsOf(name)}
    style={{ 'width': size, 'height': size, 'fontSize': size * 0.46, '--hue': hueOf(name) } as CSSProperties}
  />
);
