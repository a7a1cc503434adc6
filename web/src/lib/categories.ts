// A show lists its hidden categories last or not at all, so a category's position need not be its number.
interface Listed {
  index?: number;
}

/** The number by which the form, a cart and a ticket know the category at this position of a show's list. */
export const numberOf = ({ index }: Listed, position: number): number => index ?? position;

/** Undefined for a category that the reader is not told of. */
export const categoryAt = <T extends Listed>(listed: T[], number: number | undefined): T | undefined => listed.find((each, position) => numberOf(each, position) === number);

/** The order in which an edit has to send them. It needs a member's list, which has all of them. */
export const inOwnOrder = <T extends Listed>(listed: T[]): T[] => listed.map((each, position) => ({ each, number: numberOf(each, position) })).sort((a, b) => a.number - b.number).map(({ each }) => each);
