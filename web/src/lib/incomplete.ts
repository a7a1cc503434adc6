// Whether the last list lacked what a part of the cluster holds.
let incomplete = false;
const listeners = new Set<() => void>();

export const areListsIncomplete = (): boolean => incomplete;

export function watchLists(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Only a list that can be partial varies by `Prefer`. */
export function noteCompleteness({ headers }: Response): void {
  if (!headers.get('Vary')?.includes('Prefer')) return;
  incomplete = headers.has('Preference-Applied');
  for (const listener of listeners) listener();
}
