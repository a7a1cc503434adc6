// Lingui's settings. The languages are those that have a catalogue in src/locales.
import { readdirSync } from 'node:fs';
import { formatter } from '@lingui/format-po';

// Each source file is named once and without a line, so that moving code leaves the catalogues as they are.
const po = formatter({ lineNumbers: false });
const serialize: typeof po.serialize = (catalogue, context) => {
  for (const entry of Object.values(catalogue)) entry.origin = [...new Set(entry.origin?.map(([file]) => file))].sort().map((file) => [file]);
  return po.serialize(catalogue, context);
};

export default {
  sourceLocale: 'en',
  locales: readdirSync('src/locales').map((file) => file.replace(/\.po$/, '')),
  catalogs: [{ path: '<rootDir>/src/locales/{locale}', include: ['src'], exclude: ['**/*.test.*', '**/api-types.ts', '**/testing/**'] }],
  format: { ...po, serialize },
};
