// A printed list of what happened to a ticket or an order, in order.
import type { ReactNode } from 'react';
import { formatDateTime } from '@/lib/format';
import css from './Receipt.module.css';

export interface ReceiptLine {
  version: number;
  event: string;
  at: string;
  text: ReactNode;
}

export function Receipt(props: { title: string; lead?: string; lines: ReceiptLine[]; children?: ReactNode }) {
  return (
    <section className={css.wrap} aria-label={props.title}>
      <details className={css.receipt}>
        <summary>
          <h2>{props.title}</h2>
        </summary>
        {props.lead && <p className={css.lead}>{props.lead}</p>}
        <ol className={css.lines}>
          {props.lines.map((line) => (
            <li key={line.version} data-event={line.event}>
              <span className={css.what} dir="auto">{line.text}</span>
              <time className={css.when} dateTime={line.at}>
                {formatDateTime(new Date(line.at))}
              </time>
            </li>
          ))}
        </ol>
        {props.children}
      </details>
    </section>
  );
}
