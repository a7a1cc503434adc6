// Keeps the results of slow, deterministic steps of the tests in node_modules/.cache.
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';

const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex');
const folder = `node_modules/.cache/usher/${hashOf(readFileSync('package-lock.json', 'utf8'))}`;

/** `inputs` must hold everything that the result depends on, apart from the packages. The result is stored as JSON. */
export async function cached<T>(inputs: string[], compute: () => Promise<T>): Promise<T> {
  const file = `${folder}/${hashOf(JSON.stringify(inputs))}.json`;
  if (!existsSync(file)) {
    const draft = `${file}.${randomUUID()}`; // other processes may read the file meanwhile
    mkdirSync(folder, { recursive: true });
    writeFileSync(draft, JSON.stringify(await compute()));
    renameSync(draft, file);
  }
  return JSON.parse(readFileSync(file, 'utf8')) as T;
}
