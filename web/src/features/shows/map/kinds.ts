// The kinds of seats in words, and the signs by which the map's legend tells them apart.
import { t } from '@lingui/core/macro';
import type { SeatKind } from '../api';
import { nameOf, type Seat } from './hall';

export const kindNames = (): Record<SeatKind, string> => ({ ordinary: t`Ordinary seat`, wheelchair: t`Wheelchair place`, companion: t`Companion place`, unsold: t`Never sold` });

/** They match the shapes in draw.ts. */
export const kind_signs: Record<SeatKind, string> = { ordinary: '●', wheelchair: '■', companion: '◆', unsold: '×' };

export const nameWithKind = (seat: Seat): string => (seat.kind === 'ordinary' ? nameOf(seat) : `${nameOf(seat)} (${kindNames()[seat.kind]})`);
