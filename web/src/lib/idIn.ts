const invalid = 'Enter the 24 characters of the ID, or paste its link.';

export const findId = (text: string): string | undefined => /\b[\da-f]{24}\b/i.exec(text)?.[0];

/** The ID in what an operator has typed or pasted. Throws an error for the form to show. */
export function idIn(text: string): string {
  const id = findId(text);
  if (!id) throw new Error(invalid);
  return id;
}
