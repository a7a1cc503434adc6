export const outageTexts = {
  title: 'Some shows and tickets are missing',
  body: 'A part of the shop cannot be reached, so lists are incomplete. What you see can be bought and used. The rest will appear by itself.',
};
