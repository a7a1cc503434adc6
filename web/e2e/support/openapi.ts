// Validates a response against docs/openapi.yaml.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import addFormats from 'ajv-formats';
import { cached } from '../../scripts/cached';
import { repository } from './node';

export interface Exchange {
  method: string;
  path: string;
  status: number;
  /** The Content-Type header, if any. */
  type?: string;
  /** Parsed, if it is JSON. */
  body?: unknown;
}

interface Schema {
  $ref?: string;
  properties?: Record<string, Schema>;
  items?: Schema;
  allOf?: Schema[];
  anyOf?: Schema[];
  oneOf?: Schema[];
  unevaluatedProperties?: boolean;
}

interface DescribedResponse {
  $ref?: string;
  content?: Record<string, { schema: Schema }>;
}

interface Description {
  paths: Record<string, Record<string, { responses: Record<string, DescribedResponse> }>>;
  components: { schemas: Record<string, Schema>; responses: Record<string, DescribedResponse> };
}

// The statuses that the description's introduction allows for every operation.
const common_statuses = [400, 401, 403, 412, 413, 415, 429, 503];

// Clients must accept new fields, so the published schemas are open. Here they are closed, to find
// fields that are not described. The parts of a combined schema stay open, because each knows only
// its own fields.
function close(schema: Schema): Schema {
  if (schema.$ref ?? schema.properties ?? schema.allOf ?? schema.anyOf ?? schema.oneOf) schema.unevaluatedProperties = false;
  return closeChildren(schema);
}

function closeChildren(schema: Schema): Schema {
  Object.values(schema.properties ?? {}).forEach(close);
  if (schema.items) close(schema.items);
  [...(schema.allOf ?? []), ...(schema.anyOf ?? []), ...(schema.oneOf ?? [])].forEach(closeChildren);
  return schema;
}

// Each schema is registered under its name, so that it is compiled once.
const source = readFileSync(join(repository, 'docs/openapi.yaml'), 'utf8').replaceAll(/#\/components\/(schemas|responses)\//g, '');
const { paths, components } = await cached(['yaml', source], async () => (await import('yaml')).parse(source) as Description);
const ajv = new Ajv2020({ allErrors: true, strictTypes: false, inlineRefs: false, code: { optimize: false }, keywords: ['example', 'discriminator'] });
addFormats(ajv);
for (const [name, schema] of Object.entries(components.schemas)) ajv.addSchema(closeChildren(schema), name);

const templates = Object.entries(paths).map(([template, item]) => ({ item, pattern: new RegExp(`^${template.replaceAll('.', '\\.').replaceAll(/\{\w+\}/g, '[^/]+')}$`) }));

function problemsOf({ method, path: target, status, type, body }: Exchange): string[] {
  const [path = ''] = target.split('?');
  const item = paths[path] ?? templates.find(({ pattern }) => pattern.test(path))?.item;
  if (!item && !path.startsWith('/api/')) return []; // the web client's pages and files
  const responses = item?.[method.toLowerCase()]?.responses;
  if (!responses) return ['the operation is not described'];
  const listed = responses[status] ?? (common_statuses.includes(status) ? responses.default : undefined);
  const response = listed?.$ref ? components.responses[listed.$ref] : listed;
  if (!response) return ['the status is not described'];
  if (!response.content) return body ? ['the body is not described'] : [];
  const [media = ''] = (type ?? '').split(';');
  const content = response.content[media];
  if (!content) return [`the content type "${media}" is not described`];
  if (media !== 'application/json') return [];
  const validate = ajv.compile(close(content.schema));
  return validate(body) ? [] : (validate.errors ?? []).map(({ instancePath, message, params }) => `body${instancePath} ${message} ${JSON.stringify(params)}`);
}

/** One line for each way in which the response differs from the description. */
export function violations(exchange: Exchange): string[] {
  return problemsOf(exchange).map((problem) => `${exchange.method} ${exchange.path} ${exchange.status}: ${problem}`);
}
