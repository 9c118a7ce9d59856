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

/** Cool greys for the dark scheme: 0 is text, 4 a border, 6 a field and 7 the page. */
const dark: MantineColorsTuple = [
  '#e3e6ea',
  '#c3c8cf',
  '#9aa2ad',
  '#7d8591',
  '#363b43',
  '#2a2f36',
  '#202429',
  '#17191d',
  '#121417',
  '#0d0f11',
];

const readable = (color: string): string =>
  `light-dark(color-mix(in srgb, var(--mantine-color-${color}-9), black 30%), var(--mantine-color-${color}-2))`;

export const theme = createTheme({
  colors: { pine, dark },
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
  black: '#1b2027',
  radius: { sm: '0.25rem', md: '0.4375rem', lg: '0.625rem' },
  fontFamily: 'var(--font-text)',
  fontSizes: { xs: '0.75rem', sm: '0.85rem', md: '0.9rem', lg: '1.05rem', xl: '1.25rem' },
  headings: {
    fontWeight: '600',
    sizes: {
      h3: { fontSize: '1.25rem', lineHeight: '1.4' },
      h4: { fontSize: '1rem', lineHeight: '1.45' },
      h5: { fontSize: '0.9rem', lineHeight: '1.5' },
    },
  },
  components: {
    Modal: { defaultProps: { radius: 'lg', overlayProps: { backgroundOpacity: 0.4 } } },
    // The focus placeholder is a child that ARIA does not allow in a menu.
    Menu: { defaultProps: { shadow: 'md', withInitialFocusPlaceholder: false } },
  },
  cursorType: 'pointer',
  respectReducedMotion: true,
});

/** Mantine's dimmed and error colours have a contrast of only 3 to 4. */
export const cssVariables: CSSVariablesResolver = () => ({
  variables: {},
  light: {
    '--mantine-color-dimmed': '#59626e',
    '--mantine-color-placeholder': '#6d7682',
    '--mantine-color-default-border': '#d8dde3',
    '--mantine-color-error': 'var(--mantine-color-red-9)',
    '--mantine-color-red-text': 'var(--mantine-color-red-9)',
  },
  dark: {
    '--mantine-color-dimmed': '#a7aeb8',
    '--mantine-color-placeholder': 'var(--mantine-color-dark-2)',
    '--mantine-color-gray-light': 'var(--mantine-color-dark-5)',
    '--mantine-color-error': 'var(--mantine-color-red-4)',
    '--mantine-color-red-text': 'var(--mantine-color-red-4)',
  },
});
