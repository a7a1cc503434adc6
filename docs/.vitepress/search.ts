// How the search ranks the sections of the manual. VitePress sends each function to the browser as
// text, so a function can use nothing outside itself.
export const searchOptions = {
  /** People type questions, whose small words occur in every section. */
  processTerm: (term: string): string | null => {
    const word = term.toLowerCase();
    const small = /^(a|after|an|are|can|do|does|for|how|i|in|is|it|my|of|on|the|to|what|when|why)$/;
    // The search matches prefixes, so "upgrad" finds both "upgrade" and "upgrading".
    return small.test(word) ? null : word.replace(/(?<=^[a-z]{5,})(ing|es|e|s)$/, '');
  },

  /** Pages that say what to do come before the reference, and that comes before the internals. */
  boostDocument: (url: string): number => {
    if (/^\/(concepts|guides\/|operating\/(recovery|runbook))/.test(url)) return 3;
    if (url.startsWith('/operating/')) return 1.5;
    return url.startsWith('/reference/') ? 1 : 0.5;
  },
};
