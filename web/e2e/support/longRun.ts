// `./dev test --long` adds the cases that need several rare events, and repeats over themes and languages.
export const is_long_run = Boolean(process.env.USHER_TEST_LONG);
