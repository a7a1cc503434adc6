// Tickets sold over time, as bars.
import type { ReactNode } from 'react';
import css from './BarChart.module.css';

export interface Bar {
  value: number;
  text: string;
}

interface Props {
  caption: string;
  bars: Bar[];
  /** The labels of the two ends. */
  axis: [string, string];
}

export function BarChart({ caption, bars, axis }: Props): ReactNode {
  const peak = Math.max(1, ...bars.map(({ value }) => value));
  return (
    <figure className={css.chart}>
      <figcaption>{caption}</figcaption>
      <svg
        role="img"
        aria-label={caption}
        viewBox={`0 0 ${bars.length} ${peak}`}
        preserveAspectRatio="none"
      >
        {bars.map(({ value, text }, i) => (
          <rect key={i} x={i + 0.1} width={0.8} y={peak - value} height={value}>
            <title>{text}</title>
          </rect>
        ))}
      </svg>
      <p>
        <span>{axis[0]}</span>
        <span>{axis[1]}</span>
      </p>
    </figure>
  );
}
