/** A drawn signature. It is stored as points, so no image is uploaded or shown. */
import { Button, Group, Input } from '@mantine/core';
import { fieldSupportMessages } from '@perennial/features/billing/field-work/messages';
import { signatureArea } from '@perennial/features/billing/field-work/rules';
import { type RefObject, useEffect, useRef } from 'react';
import SignaturePad from 'signature_pad';
import { useMessages } from '../../../i18n/hooks.ts';
import classes from './visit.module.css';

const { width, height } = signatureArea;
const maxPoints = 1_000;

const clamp = (value: number, max: number): number => Math.round(Math.min(Math.max(value, 0), max));

/** Writes the strokes to `strokes` as they are drawn. */
export const Pad = ({ strokes }: { strokes: RefObject<number[][]> }) => {
  const f = useMessages(fieldSupportMessages);
  const canvas = useRef<HTMLCanvasElement>(null);
  const clear = useRef(() => {});
  useEffect(() => {
    const element = canvas.current;
    if (!element) return undefined;
    const pad = new SignaturePad(element, { penColor: '#1b2027' });
    clear.current = () => {
      pad.clear();
      strokes.current = [];
    };
    // The pad draws in CSS pixels, so turning the phone starts the signature again.
    const observer = new ResizeObserver(() => {
      element.width = element.offsetWidth * devicePixelRatio;
      element.height = element.offsetHeight * devicePixelRatio;
      element.getContext('2d')?.scale(devicePixelRatio, devicePixelRatio);
      clear.current();
    });
    observer.observe(element);
    pad.addEventListener('endStroke', () => {
      const scale = width / element.offsetWidth;
      strokes.current = pad
        .toData()
        .filter(({ points }) => points.length > 0)
        .map(({ points }) =>
          points
            .slice(0, maxPoints)
            .flatMap(({ x, y }) => [clamp(x * scale, width), clamp(y * scale, height)]),
        );
    });
    return () => {
      observer.disconnect();
      pad.off();
    };
  }, [strokes]);
  return (
    <Input.Wrapper label={f('visit.pad')} description={f('visit.padHint')} labelElement="div">
      <canvas ref={canvas} className={classes.pad} role="img" aria-label={f('visit.pad')} />
      <Group justify="flex-end" mt={4}>
        <Button size="compact-sm" variant="subtle" color="gray" onClick={() => clear.current()}>
          {f('visit.clear')}
        </Button>
      </Group>
    </Input.Wrapper>
  );
};

export const Drawing = ({ strokes }: { strokes: number[][] }) => (
  <svg
    viewBox={`0 0 ${width} ${height}`}
    className={classes.drawing}
    role="img"
    aria-label={useMessages(fieldSupportMessages)('visit.pad')}
  >
    {/* `l0 0` makes a single point visible. */}
    <path d={strokes.map((points) => `M${points.join(' ')}l0 0`).join('')} />
  </svg>
);
