// The headings in the organiser's sidebar.
import { msg } from '@lingui/core/macro';

export const venue = msg`At the venue`;
export const selling = msg({ message: 'Selling', context: 'navigation' });
export const money = msg`Money`;
export const settings = msg`Settings`;
