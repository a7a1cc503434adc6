// Compiles a TypeScript file without imports to a script that is not a module.
import { build } from 'vite';

/** `define` maps global names to the expressions that replace them. */
export async function classicScript(
  entry: string,
  define: Record<string, string> = {},
): Promise<string> {
  const result = await build({
    configFile: false,
    logLevel: 'warn',
    define,
    build: { target: 'es2022', write: false, lib: { entry, name: 'usher', formats: ['iife'] } },
  });
  const [first] = Array.isArray(result) ? result : [];
  if (!first) throw new Error(`${entry} gave no script`);
  return first.output[0].code;
}
