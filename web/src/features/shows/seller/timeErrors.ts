/** A time that occurs twice needs its UTC offset, which the browser's picker cannot hold. */
export function timeInputType(value: string, errors: string[]): 'text' | 'datetime-local' {
  return /T.*[+Z-]/.test(value + errors.map((message) => /T\d\S+/.exec(message)).join()) ? 'text' : 'datetime-local';
}
