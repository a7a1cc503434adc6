// The pages of tickets without a show: one piece of script.
export { EditTicketPage } from './EditTicketPage';
export { ListingsPage } from './ListingsPage';
export { SellPage } from './SellPage';
