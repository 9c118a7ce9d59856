/** The charts of a dashboard. In edit mode they are moved by dragging, or with their buttons. */
import { ActionIcon, Group, VisuallyHidden } from '@mantine/core';
import { biMessages, biPages, chartTitle } from '@perennial/features/prevention/bi/messages';
import type { Chart } from '@perennial/features/prevention/bi/rules';
import {
  IconArrowLeft,
  IconArrowRight,
  IconGripHorizontal,
  IconSettings,
  IconTrash,
} from '@tabler/icons-react';
import { type DragEvent, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useMessages } from '../../../i18n/hooks.ts';
import classes from './bi.module.css';
import { ChartCard } from './card.tsx';
import type { Picked } from './drill.tsx';
import { icon } from './messages.ts';
import type { DatedFigure } from './queries.ts';

/** `key` follows a chart when it moves. */
export type Tile = { key: string; chart: Chart };

export const tilesOf = (charts: readonly Chart[]): Tile[] =>
  charts.map((chart, i) => ({ key: `${i}`, chart }));

type Props = {
  tiles: readonly Tile[];
  figureOf: (chart: Chart, index: number) => DatedFigure | undefined;
  isBusy?: boolean;
  onPick: (pick: Picked) => void;
  edit?: { onChange: (tiles: Tile[]) => void; onOpen: (tile: Tile) => void } | undefined;
};

export const ChartGrid = ({ tiles, figureOf, isBusy, onPick, edit }: Props) => {
  const s = useMessages(biPages);
  const r = useMessages(biMessages);
  const [announced, announce] = useState('');
  const [dragged, canvas] = [useRef<Tile>(undefined), useRef<HTMLDivElement>(null)];
  const move = (tile: Tile, to: number): void => {
    if (to < 0 || to >= tiles.length) return;
    const focused = document.activeElement;
    flushSync(() => edit?.onChange(tiles.filter((one) => one !== tile).toSpliced(to, 0, tile)));
    // An element that is moved in the document loses the focus.
    if (focused instanceof HTMLElement) focused.focus();
    announce(s('moved', { title: chartTitle(r, tile.chart), place: to + 1, count: tiles.length }));
  };
  const remove = (tile: Tile): void => {
    edit?.onChange(tiles.filter((one) => one !== tile));
    canvas.current?.focus({ preventScroll: true });
  };
  const editing = (tile: Tile, i: number) => ({
    draggable: true,
    onDragStart: (event: DragEvent) => {
      dragged.current = tile;
      event.dataTransfer.setData('text/plain', tile.key);
    },
    onDragOver: (event: DragEvent) => event.preventDefault(),
    onDrop: (event: DragEvent) => {
      event.preventDefault();
      if (dragged.current && tiles.includes(dragged.current)) move(dragged.current, i);
      dragged.current = undefined;
    },
    tools: (
      <Group gap={2} c="dimmed" mr={-6} mt={-4}>
        <IconGripHorizontal {...icon} style={{ marginRight: 'auto' }} />
        {(
          [
            ['earlier', IconArrowLeft, () => move(tile, i - 1)],
            ['later', IconArrowRight, () => move(tile, i + 1)],
            ['change', IconSettings, () => edit?.onOpen(tile)],
            ['remove', IconTrash, () => remove(tile)],
          ] as const
        ).map(([name, Icon, onClick]) => {
          const label = s(`tool.${name}`, { title: chartTitle(r, tile.chart) });
          return (
            <ActionIcon
              key={name}
              variant="subtle"
              color="gray"
              size={26}
              aria-label={label}
              title={label}
              onClick={onClick}
            >
              <Icon {...icon} />
            </ActionIcon>
          );
        })}
      </Group>
    ),
  });
  return (
    <div ref={canvas} tabIndex={-1} className={classes.canvas} aria-busy={isBusy} style={{ outline: 'none' }}>
      <div className={classes.grid}>
        {tiles.map((tile, i) => {
          const figure = figureOf(tile.chart, i);
          return (
            <ChartCard
              key={tile.key}
              chart={tile.chart}
              figure={figure}
              onPick={(label) => figure && onPick({ figure, label })}
              {...(edit && editing(tile, i))}
            />
          );
        })}
      </div>
      <VisuallyHidden aria-live="polite">{announced}</VisuallyHidden>
    </div>
  );
};
