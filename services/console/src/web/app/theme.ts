import {
  type CSSVariablesResolver,
  createTheme,
  defaultVariantColorsResolver,
  type MantineColorsTuple,
} from '@mantine/core';

/** From nearly white to nearly black; white text on shade 7 has a contrast of 5.4. */
const pine: MantineColorsTuple = [
  '#e8f6f8',
  '#d3eaee',
  '#a4d4dd',
  '#71bdcb',
  '#4aaabc',
  '#329eb2',
  '#1f98ae',
  '#0b7285',
  '#0a6475',
  '#04505f',
];

const readable = (color: string): string =>
  `light-dark(color-mix(in srgb, var(--mantine-color-${color}-9), black 30%), var(--mantine-color-${color}-2))`;

export const theme = createTheme({
  colors: { pine },
  primaryColor: 'pine',
  primaryShade: 7,
  variantColorResolver: (input) => {
    const colors = defaultVariantColorsResolver(input);
    // Mantine's text colour for the light variant has too little contrast.
    return input.variant === 'light' && input.color !== undefined
      ? { ...colors, color: readable(input.color) }
      : colors;
  },
  defaultRadius: 'md',
  fontFamily:
    'system-ui, -apple-system, "Segoe UI", "PingFang SC", "Microsoft YaHei", "Noto Sans CJK SC", "Noto Sans SC Variable", sans-serif',
  cursorType: 'pointer',
  respectReducedMotion: true,
});

/** Mantine's dimmed and error colours have a contrast of only 3 to 4. */
export const cssVariables: CSSVariablesResolver = () => ({
  variables: {},
  light: {
    '--mantine-color-dimmed': 'var(--mantine-color-gray-7)',
    '--mantine-color-error': 'var(--mantine-color-red-9)',
    '--mantine-color-red-text': 'var(--mantine-color-red-9)',
  },
  dark: {
    '--mantine-color-dimmed': 'var(--mantine-color-gray-5)',
    '--mantine-color-error': 'var(--mantine-color-red-4)',
    '--mantine-color-red-text': 'var(--mantine-color-red-4)',
  },
});
