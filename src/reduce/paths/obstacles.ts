/** The errors that end the work on a case early. None of them says anything about the spec's properties. */

/** The spec breaks a condition of the method, so another method must give the verdict. */
export class Unfit extends Error {}

/** A limit of the user or an interrupt has asked the workers to stop, or another case has ended the search. */
export class Stopped extends Error {}

/** The case alone has needed more work than the plan allows for now. */
export class TooMuchWork extends Error {}
