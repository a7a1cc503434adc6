// Decodes request parameters, and checks recorded ones against the official client's types.
import { fileURLToPath } from 'node:url';
import { type EndpointName, endpoints } from './endpoints.ts';

export type Params = Record<string, unknown>;

// Form values are untyped. Anything not named here stays text, which the type check then reports.
const integers = /^(amount|application_fee_amount|limit|created(\[\w+\])?)$/;
const booleans = /^(confirm|use_stripe_sdk|reverse_transfer|refund_application_fee)$/;

function typed(name: string, text: string): unknown {
  if (integers.test(name) && /^\d+$/.test(text)) return Number(text);
  return booleans.test(name) && /^(true|false)$/.test(text) ? text === 'true' : text;
}

/** `a[b][0]=c` becomes `{a: {b: ['c']}}`. */
export function decodeForm(form: string): Params {
  const params: Params = {};
  for (const [name, text] of new URLSearchParams(form)) {
    const path = name.replaceAll(']', '').split('[');
    let parent = params;
    path.forEach((part, depth) => {
      const key = part || String(Object.keys(parent).length);
      const next = path[depth + 1];
      if (next === undefined) parent[key] = typed(name, text);
      else parent = (parent[key] ??= /^\d*$/.test(next) ? [] : {}) as Params;
    });
  }
  return params;
}

/** Compiles `PARAMS satisfies Stripe.TYPE` for each call, and returns the compiler's errors. */
export async function typeErrors(calls: { endpoint: EndpointName; params: Params }[]): Promise<string[]> {
  const { default: ts } = await import('typescript');
  const lines = new Set(calls.map(({ endpoint, params }) => `(${JSON.stringify(params)}) satisfies Stripe.${endpoints[endpoint].type};`));
  const name = fileURLToPath(new URL('sent.ts', import.meta.url)); // in memory only
  const source = ts.createSourceFile(name, ["import type Stripe from 'stripe';", ...lines].join('\n'), ts.ScriptTarget.ES2022);
  const options = { strict: true, types: [], lib: ['lib.es2020.d.ts'], module: ts.ModuleKind.ESNext, moduleResolution: ts.ModuleResolutionKind.Bundler };
  const files = ts.createCompilerHost(options);
  const program = ts.createProgram([name], options, {
    ...files,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
    getSourceFile: (file, version) => (file === name ? source : files.getSourceFile(file, version)),
  });
  const errors = [...program.getSyntacticDiagnostics(source), ...program.getSemanticDiagnostics(source)];
  return errors.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'));
}
