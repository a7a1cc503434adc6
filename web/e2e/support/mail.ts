// A real SMTP server for a node to send to, and a reader for the codes in a PDF.
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { repository } from './node.ts';

const python = '/usr/bin/python3'; // Debian's, which has aiosmtpd
const script = ['-B', join(repository, 'tests/customers/mail_server.py')];
const wait_ms_max = 60_000;

export interface Mail {
  to: string;
  subject: string;
  text: string;
  pdf: Buffer; // empty if there is none
}

export class Inbox {
  private static readonly running = new Map<string, Inbox>(); // by port
  private readonly mails: Mail[] = [];
  private readonly server: ChildProcess;
  readonly port: string;

  private constructor(server: ChildProcess, port: string) {
    this.server = server;
    this.port = port;
  }

  static async start(): Promise<Inbox> {
    const server = spawn(python, [...script, 'serve'], { stdio: ['pipe', 'pipe', 'inherit'] });
    const lines = createInterface({ input: server.stdout });
    const [port] = (await once(lines, 'line')) as [string];
    const inbox = new Inbox(server, port);
    Inbox.running.set(port, inbox);
    lines.on('line', (line) => {
      const mail = JSON.parse(line) as Record<keyof Mail, string>;
      inbox.mails.push({ ...mail, pdf: Buffer.from(mail.pdf, 'hex') });
    });
    return inbox;
  }

  /** The inbox that a `mail.smtp_url` names. */
  static at(url: string): Inbox | undefined {
    return Inbox.running.get(url.split(':').at(-1) ?? '');
  }

  /** Arguments for `usher serve`. */
  args(publicUrl = 'https://tickets.example'): string[] {
    return ['--set', `mail.smtp_url=smtp://127.0.0.1:${this.port}`, '--set', `server.public_url=${publicUrl}`];
  }

  /** Waits for a matching mail and removes it from the inbox. */
  async take(to: string, subject: RegExp): Promise<Mail> {
    const until = Date.now() + wait_ms_max;
    while (Date.now() < until) {
      const mail = this.mails.find((each) => each.to === to && subject.test(each.subject));
      if (mail) {
        this.mails.splice(this.mails.indexOf(mail), 1);
        return mail;
      }
      await new Promise((done) => setTimeout(done, 50));
    }
    throw new Error(`no mail to ${to} matches ${subject.source}`);
  }

  /** Of the mails that have arrived and are not taken. */
  subjectsFor(to: string): string[] {
    return this.mails.filter((each) => each.to === to).map(({ subject }) => subject);
  }

  stop(): void {
    Inbox.running.delete(this.port);
    this.server.kill();
  }
}

/** The QR code of each page, read with zbar. */
export function codesIn(pdf: Buffer): string[] {
  return JSON.parse(execFileSync(python, [...script, 'codes'], { input: pdf, encoding: 'utf8' })) as string[];
}
