// Checks that the stylesheets work in the oldest browsers that the README names: iOS 16.4, Chrome 111 and Firefox 115.
//
// These have all that was in every major browser by the end of 2022, which is called Baseline 2022. The lint refuses anything
// else, unless it is listed here.
import css from '@eslint/css';

// Each of these came later in some browser, or in some use that we don't make of it, but is in all three of ours.
const SUPPORTED = {
  atRules: ['container', 'page'],
  functions: ['color-mix', 'fit-content'],
  properties: ['container', 'container-type', 'outline', 'overscroll-behavior-x', 'paint-order', 'resize'],
  units: ['cqh', 'cqw'],
};

// One of our browsers lacks each of these, or has only a part of it. The text says why that costs no more than polish.
const POLISH = {
  properties: {
    'accent-color': "A slider or a checkbox has the system's colours.",
    'field-sizing': "A tool's name is as wide as the longest name in its list.",
    'forced-color-adjust': 'Safari lacks it, and has no forced colours either.',
    'mask-image': 'The same rule has -webkit-mask-image.',
    orphans: 'A printed page may end with a single line.',
    'overflow-anchor': "Safari lacks it, and doesn't anchor its scrolling either.",
    'scrollbar-width': 'A scrollbar has its usual width. The command field also has a ::-webkit-scrollbar rule.',
    'text-wrap': 'Lines break less evenly.',
    'user-select': 'The same rule has -webkit-user-select.',
    'white-space-collapse': 'In a short answer or a log entry, several spaces in a row look like one.',
    widows: 'A printed page may begin with a single line.',
  },
  values: {
    'align-content': { safe: 'The content begins at the top, and is not centred.' },
    'break-after': { avoid: 'A printed page may end with a heading.' },
  },
  selectors: {
    // Firefox before 121 drops the whole rule, so tests/it/styles.rs keeps other selectors out of it.
    has: 'Our rules only tighten a layout or hide spare words. A rule that does more needs a fallback under @supports.',
  },
};

// `use-baseline` looks neither into custom properties nor into a function's arguments. So functions and units are also checked
// against these lists, wherever they are. Look a new one up on MDN before you add it.
const FUNCTIONS = [
  'attr|calc|clamp|color-mix|conic-gradient|counter|cubic-bezier|fit-content|format|grayscale|inset|linear-gradient|max|min',
  'minmax|polygon|radial-gradient|repeat|repeating-linear-gradient|rgb|rotate|scale|translateX|translateY|url|var',
].join('|');
const UNITS = 'ch|cqh|cqw|deg|dvh|em|fr|mm|ms|pt|px|rem|s|vh|vw';

const UNCHECKED_SYNTAX = {
  [`Declaration Function:not([name=/^(${FUNCTIONS})$/])`]: 'This function is not in FUNCTIONS.',
  [`Raw[value=/(?<![\\w-])(?!(${FUNCTIONS})\\()[\\w-]+\\(/]`]: 'A function here is not in FUNCTIONS.',
  [`Dimension:not([unit=/^(${UNITS})$/])`]: 'This unit is not in UNITS.',
  [`Raw[value=/(?<![\\w#.-])-?[\\d.]+(?!(${UNITS})\\b)[a-z]/]`]: 'A unit here is not in UNITS.',
  'Function > Identifier[name=from], Raw[value=/\\(from /]': 'Relative colours need Firefox 128.',
  'FeatureFunction[feature=style]': 'Firefox lacks style queries.',
  'Rule :matches(Rule, Atrule)': 'Nesting needs Firefox 117.',
  'Declaration[property=content] Operator[value="/"]': 'An alternative text needs iOS 17.4 and Firefox 128.',
};

export default {
  files: ['styles/*.css'],
  language: 'css/css',
  plugins: { css },
  rules: {
    'css/use-baseline': [
      'error',
      {
        available: 2022,
        allowAtRules: SUPPORTED.atRules,
        allowFunctions: SUPPORTED.functions,
        allowProperties: [...SUPPORTED.properties, ...Object.keys(POLISH.properties)],
        allowPropertyValues: Object.fromEntries(
          Object.entries(POLISH.values).map(([property, values]) => [property, Object.keys(values)]),
        ),
        allowSelectors: Object.keys(POLISH.selectors),
        allowUnits: SUPPORTED.units,
      },
    ],
    'no-restricted-syntax': [
      'error',
      ...Object.entries(UNCHECKED_SYNTAX).map(([selector, why]) => ({
        selector,
        message: `${why} See js/eslint.css.js.`,
      })),
    ],
  },
};
