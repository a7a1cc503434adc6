// A hand scanner presses keys. If it and the computer are set to different keyboard layouts, other
// characters arrive than those of the code.
import type { TicketKeys } from '@/lib/schema';
import { readCode } from './code';

const pause_ms_max = 1_000; // a scanner types much faster
const code_pattern = /U1[A-Z2-7]{144}/i;

/** What the latest burst of keys would have typed on a US keyboard, which is how scanners are delivered. */
export class PressedKeys {
  private text = '';
  private lastAt = 0;

  note({ code, timeStamp }: KeyboardEvent): void {
    if (timeStamp - this.lastAt > pause_ms_max) this.text = '';
    this.lastAt = timeStamp;
    this.text += /^(?:Key|Digit)(.)$/.exec(code)?.[1] ?? '';
  }

  take(): string {
    const { text } = this;
    this.text = '';
    return text;
  }
}

const swapYZ = (text: string): string => text.replace(/[yz]/gi, (letter) => (/y/i.test(letter) ? 'Z' : 'Y'));

/**
 * The code that was scanned: the reading whose signature holds, or else the first that has the form of a
 * code. The swap covers a scanner that is set to German on a computer that is not.
 */
export function scannedCode(typed: string, pressed: string, keys: TicketKeys['keys']): string | undefined {
  const codes = [typed, pressed, swapYZ(typed)].flatMap((text) => code_pattern.exec(text) ?? []);
  return codes.find((code) => readCode(code, keys).fault === null) ?? codes[0];
}
