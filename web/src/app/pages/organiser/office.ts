// The pages of a venue's daily work: one piece of script.
export { AudiencePage } from './AudiencePage';
export { BoxOfficePage } from './BoxOfficePage';
export { CodesPage } from './CodesPage';
export { InvoicesPage } from './InvoicesPage';
