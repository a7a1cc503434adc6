// The name of a seat, the same on the map, in an order, on a ticket and at the door.
import { t } from '@lingui/core/macro';
type Label = string | null | undefined;

export function seatText({ section, row, seat }: { section?: Label; row?: Label; seat?: Label }): string {
  if (!seat) return section ?? '';
  if (section) return row ? t`${section}, row ${row}, seat ${seat}` : t`${section}, seat ${seat}`;
  return row ? t`Row ${row}, seat ${seat}` : t`Seat ${seat}`;
}
