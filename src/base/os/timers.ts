/** Node.js runs a timer with a longer delay at once. */
export const TIMER_MS_MAX = 2 ** 31 - 1;
