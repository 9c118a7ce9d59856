/** Single-key shortcuts, active outside form fields. Users of voice input can turn them off. */
import { useHotkeys, useLocalStorage } from '@mantine/hooks';
import { useNavigate } from '@tanstack/react-router';
import { useRef } from 'react';
import { useMe } from '../api/me.ts';
import { pagesFor } from './pages.ts';

export const useKeysChoice = () => useLocalStorage({ key: 'perennial-keys', defaultValue: true });

/** How long `g` waits for the key that names a page. */
const sequenceMs = 1_500;

/** Moves the focus along the rows or cards of the page. */
const step = (by: 1 | -1): void => {
  const rows = [...document.querySelectorAll<HTMLElement>('#content [data-row]')];
  const at = rows.findIndex((row) => row.matches(':focus'));
  rows[at < 0 ? (by > 0 ? 0 : rows.length - 1) : at + by]?.focus();
};

export const useKeys = ({ onPalette, onHelp }: { onPalette: () => void; onHelp: () => void }): void => {
  const [on] = useKeysChoice();
  const me = useMe();
  const navigate = useNavigate();
  const goAt = useRef(0);
  const pageKeys = pagesFor(me)
    .filter(({ key }) => key)
    .map(({ key = '', to }): [string, () => void] => [
      key,
      () => {
        if (Date.now() - goAt.current < sequenceMs) void navigate({ href: to });
        goAt.current = 0;
      },
    ]);
  const single: [string, () => void][] = [
    ['j', () => step(1)],
    ['k', () => step(-1)],
    ['?', onHelp],
    [
      'g',
      () => {
        goAt.current = Date.now();
      },
    ],
    ...(me.can('ticket.open')
      ? [['c', () => void navigate({ to: '/tickets/new' })] satisfies [string, () => void]]
      : []),
    ...pageKeys,
  ];
  // Ctrl+K types nothing, so it also works inside fields.
  useHotkeys([['mod+K', onPalette]], [], true);
  useHotkeys(on ? single : [], ['INPUT', 'TEXTAREA', 'SELECT']);
};
