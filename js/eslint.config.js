import js from '@eslint/js';
import globals from 'globals';
import { defineConfig } from 'eslint/config';
import typescript from 'typescript-eslint';
import stylesheets from './eslint.css.js';

const ARIA_PROPERTY = {
  selector: 'MemberExpression[property.name=/^aria[A-Z]/]',
  message: 'Firefox before 119 lacks this property. Use the attribute.',
};

export default defineConfig([
  {
    ignores: ['**/*.css'],
    extends: [js.configs.recommended, typescript.configs.recommended],
    rules: { eqeqeq: 'error', 'no-var': 'error', 'prefer-const': 'error' },
    languageOptions: { globals: { ...globals.node, ...globals.browser } },
  },
  { files: ['public/*.js'], rules: { 'no-restricted-syntax': ['error', ARIA_PROPERTY] } },
  { files: ['public/sw.js'], languageOptions: { globals: globals.serviceworker } },
  stylesheets,
]);
