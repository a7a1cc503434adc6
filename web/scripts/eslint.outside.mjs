// ESLint rules for scripts outside web/ (./dev lint --new). They are here because ESLint is.
import js from '@eslint/js';
import { defineConfig } from 'eslint/config';
import ts from 'typescript-eslint';

export default defineConfig(js.configs.recommended, ...ts.configs.recommended, {
  // These scripts run in Node or in a browser, so there is no one list of globals.
  rules: { 'no-undef': 'off' },
}, {
  files: ['bench/peers/**'], // a CommonJS package
  rules: { '@typescript-eslint/no-require-imports': 'off' },
});
