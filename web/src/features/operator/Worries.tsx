// What an operator should hear of, among the figures of the node that is asked (deploy/alerts.yml has the same).
import { Notice } from '@/components/Notice';
import { day_ms } from '@/lib/format';
import type { Stats } from '@/lib/schema';
import { figure } from './samples';

const clock_off_s_max = 5;
const certificate_days_min = 7;

export function Worries({ stats, now_ms }: { stats: Stats; now_ms: number }) {
  const valueOf = (name: string) => figure(stats, name) ?? 0;
  const ahead_s = valueOf('usher_clock_ahead_seconds');
  const ends_ms = 1000 * valueOf('usher_certificate_ends_seconds');
  const days_left = (ends_ms - now_ms) / day_ms;
  const for_others = valueOf('usher_shards_led_for_others');
  const has_three = stats.figures.filter(({ name }) => name === 'usher_link_up').length >= 2; // fewer never have one to spare
  return (
    <>
      {valueOf('usher_records_unlike_total') > 0 && <Notice tone="bad">This node has found records that differ, or can’t be read. Its log names them.</Notice>}
      {ends_ms > 0 && days_left < certificate_days_min && <Notice tone="bad">{days_left < 0 ? 'The certificate has expired.' : `The certificate expires within ${Math.ceil(24 * days_left)} h.`}</Notice>}
      {has_three && valueOf('usher_vital_nodes') > 0 && <Notice>Quorum is at risk: one more node failure can stop all sales.</Notice>}
      {for_others > 0 && <Notice>{`Shards led here whose preferred leader is another node: ${for_others}`}</Notice>}
      {Math.abs(ahead_s) > clock_off_s_max && <Notice>{`The clock of this node is ${Math.round(Math.abs(ahead_s))} s ${ahead_s > 0 ? 'ahead of' : 'behind'} the others.`}</Notice>}
    </>
  );
}
